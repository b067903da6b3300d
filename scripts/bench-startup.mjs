// Times a first visit on emulated slow 4G, with gzip and an empty cache: node scripts/bench-startup.mjs
/* global document, requestAnimationFrame */
import { join } from "node:path";
import { chromium } from "playwright-core";
import { chromiumOptions, openSlowPhone } from "./chromium.mjs";
import { serve } from "./static_server.mjs";

const ROUNDS = 7;
const MARKS = ["cluster moves", "controls appear"];

const site = await serve(process.env.DIST ?? join(import.meta.dirname, "../dist"));
const browser = await chromium.launch(chromiumOptions());

/**
 * Runs in the page. The cluster moves when an election timer's ring differs from the frame before.
 *
 * @param {string[]} marks
 */
function markStartup([moves, controls]) {
  /** @type {string | undefined} */
  let previousRing;
  const onFrame = () => {
    const ring = document.querySelector(".stage .st-timer")?.outerHTML;
    if (previousRing && ring !== previousRing) performance.mark(moves);
    if (document.querySelector(".action-bar button")) performance.mark(controls);
    previousRing = ring;
    requestAnimationFrame(onFrame);
  };
  onFrame();
}

/** @returns {Promise<number[]>} The milliseconds from navigation to each of `MARKS`. */
async function timeVisit() {
  const page = await openSlowPhone(browser, site.url);
  await page.addInitScript(markStartup, MARKS);
  await page.goto(site.url, { waitUntil: "commit" });
  const times = [];
  for (const mark of MARKS) {
    const time = await page.waitForFunction((name) => performance.getEntriesByName(name)[0]?.startTime, mark);
    times.push(Math.round(await time.jsonValue()));
  }
  await page.close();
  return times;
}

try {
  const visits = [];
  for (let round = 0; round < ROUNDS; round++) visits.push(await timeVisit());
  for (const [index, mark] of MARKS.entries()) {
    const times = visits.map((visit) => visit[index]).sort((a, b) => a - b);
    console.log(`${mark.padEnd(16)} median ${times[ROUNDS >> 1]} ms, from ${times[0]} to ${times.at(-1)} ms`);
  }
} finally {
  await browser.close();
  await site.close();
}
