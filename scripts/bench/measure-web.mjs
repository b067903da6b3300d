// Measures the main thread's work during one visit to the web app, with the CPU throttled like a slow phone's.
import { setTimeout as sleep } from "node:timers/promises";
import { takeSteps } from "./page-steps.mjs";

const TIME_LIMIT_MS = 60_000;

/**
 * @typedef {object} TraceEvent
 * @property {string} name
 * @property {number} pid
 * @property {number} tid
 * @property {number} [dur] Elapsed microseconds.
 * @property {number} [tdur] CPU microseconds, which leave out the time that other programs take.
 * @property {{ name?: string }} [args]
 */

/**
 * @param {import("playwright-core").Browser} browser
 * @param {string} siteUrl
 * @param {import("./web-cases.mjs").Visit} visit
 * @param {number} throttling How many times slower the CPU is.
 * @returns {Promise<import("./report.mjs").Cost>}
 */
export async function measureWeb(browser, siteUrl, { setup = [], steps }, throttling) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const finishesInTime = (/** @type {import("./page-steps.mjs").Step[]} */ list) =>
    Promise.race([takeSteps(page, siteUrl, list).then(() => true), sleep(TIME_LIMIT_MS, false, { ref: false })]);
  try {
    // Throttling applies to a process, so the site's must already exist.
    await page.goto(`${siteUrl}chunks.json`);
    if (!(await finishesInTime(setup))) throw new Error("The setup didn't finish.");
    const session = await page.context().newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: throttling });
    await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline"] });
    const [outcome] = await Promise.allSettled([finishesInTime(steps)]);
    const tasks = mainThreadTasks(JSON.parse(String(await browser.stopTracing())).traceEvents);
    if (outcome.status === "rejected") throw outcome.reason;
    return {
      cpuMs: tasks.reduce((sum, ms) => sum + ms, 0),
      longestTaskMs: tasks.reduce((longest, ms) => Math.max(longest, ms), 0),
      wasStopped: !outcome.value,
    };
  } finally {
    await page.close();
  }
}

/**
 * @param {TraceEvent[]} events
 * @returns {number[]} The CPU milliseconds of each task.
 */
function mainThreadTasks(events) {
  const threadOf = (/** @type {TraceEvent} */ { pid, tid }) => `${pid} ${tid}`;
  const mainThreads = new Set(events.filter(({ args }) => args?.name === "CrRendererMain").map(threadOf));
  const tasks = events.filter((event) => event.name === "RunTask" && mainThreads.has(threadOf(event)));
  return tasks.map(({ tdur, dur }) => (tdur ?? dur ?? 0) / 1000);
}
