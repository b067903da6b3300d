// The benchmark's frame rates and waiting times. They use the clock and no CPU throttling, so they need an idle machine.
/* global document, PointerEvent, requestAnimationFrame */
import { openSlowPhone } from "../chromium.mjs";
import { STARTUP_MARKS, STARTUP_ROUTES, timeStartup } from "./startup.mjs";

/**
 * @typedef {import("playwright-core").Browser} Browser
 * @typedef {(browser: Browser, siteUrl: string) => Promise<string>} Timing
 */

const LAPTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 664 };
const FRAME_RATE_SECONDS = 4;
const PAGE_LOADS = 7;
const LAB_TIMEOUT_MS = 300_000;

/** @type {Record<string, Timing>} */
export const TIMINGS = {
  async play(browser, siteUrl) {
    const page = await open(browser, siteUrl);
    await page.locator("#loading, #opening").first().waitFor({ state: "detached" });
    await page.locator(".action-bar button").first().waitFor();
    return page.evaluate(frameRate, { seconds: FRAME_RATE_SECONDS });
  },
  async "drag a node"(browser, siteUrl) {
    const page = await open(browser, `${siteUrl}#/play/raft?n=9&t=900`);
    await page.getByRole("button", { name: /^N\d, leader/ }).hover();
    await page.locator(".gesture").waitFor();
    await page.mouse.down();
    const rate = await page.evaluate(frameRate, { seconds: FRAME_RATE_SECONDS, movesPointer: true });
    await page.locator(".gesture-origin").waitFor();
    return rate;
  },
  async "system design on a phone"(browser, siteUrl) {
    const page = await open(browser, `${siteUrl}#/learn/interview/mock/fail-over?part=4&screen=choose`, PHONE);
    await page.locator(".design-options button").first().click();
    return page.evaluate(frameRate, { seconds: FRAME_RATE_SECONDS });
  },
  async lab(browser, siteUrl) {
    const page = await open(browser, `${siteUrl}#/lab`);
    const secondsUntil = async (/** @type {string} */ selector) => {
      const time = await page.waitForFunction(
        (selector) => document.querySelector(selector)?.textContent && performance.now(),
        selector,
        { polling: 50, timeout: LAB_TIMEOUT_MS },
      );
      return (Number(await time.jsonValue()) / 1000).toFixed(1);
    };
    const first = await secondsUntil(".lab-answer-basis");
    return `first answer after ${first} s, finished after ${await secondsUntil(".lab-progress[data-phase=Done]")} s`;
  },
  async "guide's first paint"(browser, siteUrl) {
    const times = [];
    while (times.length < PAGE_LOADS) {
      const page = await openSlowPhone(browser, siteUrl);
      await page.goto(`${siteUrl}guide/`, { waitUntil: "domcontentloaded" });
      const paint = await page.waitForFunction(
        () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
      );
      times.push(await paint.jsonValue());
      await page.close();
    }
    return summarize(times);
  },
};
for (const [name, route] of Object.entries(STARTUP_ROUTES)) {
  TIMINGS[`startup, ${name}`] = async (browser, siteUrl) => {
    /** @type {number[][]} */
    const visits = [];
    while (visits.length < PAGE_LOADS) visits.push(await timeStartup(browser, siteUrl, route));
    return STARTUP_MARKS.map((mark, index) => `${mark}: ${summarize(visits.map((times) => times[index]))}`).join("; ");
  };
}
for (const design of ["fail-over", "scheduler", "lock-service", "kafka"]) {
  TIMINGS[`scorecard switch, ${design}`] = async (browser, siteUrl) => {
    const page = await open(browser, `${siteUrl}#/learn/interview/mock/${design}?part=scorecard`);
    await page.locator(".scorecard-results[aria-busy=false]").waitFor();
    return summarize(await page.evaluate(flipSwitches));
  };
}

/**
 * @param {Browser} browser
 * @param {string} url
 */
async function open(browser, url, viewport = LAPTOP) {
  const page = await browser.newPage({ viewport });
  await page.goto(url, { waitUntil: "commit" });
  return page;
}

/** @param {number[]} times In milliseconds. */
function summarize(times) {
  const sorted = times.map(Math.round).sort((a, b) => a - b);
  return `median ${sorted[sorted.length >> 1]} ms, from ${sorted[0]} to ${sorted.at(-1)} ms`;
}

/**
 * Runs in the page.
 *
 * @param {{ seconds: number, movesPointer?: boolean }} options A moving pointer circles the stage.
 */
async function frameRate({ seconds, movesPointer }) {
  const stage = movesPointer ? document.querySelector(".stage") : null;
  const { x, y, width, height } = (stage ?? document.body).getBoundingClientRect();
  let frames = 0;
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; frames += 1) {
    const clientX = x + width / 2 + 200 * Math.cos(frames / 20);
    const clientY = y + height / 2 + 200 * Math.sin(frames / 20);
    stage?.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY }));
    await new Promise(requestAnimationFrame);
  }
  return `${Math.round(frames / seconds)} frames per second`;
}

/**
 * Runs in the page. Chooses every value of a scorecard's switches, from the first to the last and back.
 *
 * @returns {Promise<number[]>} The milliseconds until the table followed each change.
 */
async function flipSwitches() {
  const inputs = [...document.querySelectorAll("input")].filter((input) => input.type === "radio");
  const times = [];
  for (const input of [...inputs, ...inputs.toReversed()]) {
    if (input.checked || input.disabled) continue;
    const start = performance.now();
    input.click();
    do await new Promise(requestAnimationFrame);
    while (document.querySelector(".scorecard-results[aria-busy=true]"));
    times.push(performance.now() - start);
  }
  return times;
}
