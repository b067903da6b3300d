// Times first visits on emulated slow 4G, with gzip and an empty cache.
/* global document, requestAnimationFrame */
import { openSlowPhone } from "../chromium.mjs";

/** The URL of each kind of visit, relative to the site's. */
export const STARTUP_ROUTES = { "default URL": "", link: "#/play/raft?n=3&seed=7", embed: "#/embed/raft?autoplay=1" };
/** The cluster moves in the opening or in the simulator. Actions work only in the simulator. */
export const STARTUP_MARKS = ["cluster moves", "actions work"];

/**
 * @param {import("playwright-core").Browser} browser
 * @param {string} siteUrl
 * @param {string} route
 * @returns {Promise<number[]>} The milliseconds from navigation to each of `STARTUP_MARKS`.
 */
export async function timeStartup(browser, siteUrl, route) {
  const page = await openSlowPhone(browser, siteUrl);
  await page.addInitScript(markStartup, STARTUP_MARKS);
  await page.goto(siteUrl + route, { waitUntil: "commit" });
  const times = [];
  for (const mark of STARTUP_MARKS) {
    const time = await page.waitForFunction((name) => performance.getEntriesByName(name)[0]?.startTime, mark);
    times.push(await time.jsonValue());
  }
  await page.close();
  return times;
}

/**
 * Runs in the page. The cluster moves when an election timer's ring differs from the frame before.
 *
 * @param {string[]} marks
 */
function markStartup([moves, acts]) {
  /** @type {string | undefined} */
  let previousRing;
  const onFrame = () => {
    const ring = document.querySelector(".stage .st-timer")?.outerHTML;
    if (previousRing && ring !== previousRing) performance.mark(moves);
    if (document.querySelector(".action-bar button, .embed button") && !document.querySelector("#opening"))
      performance.mark(acts);
    previousRing = ring;
    requestAnimationFrame(onFrame);
  };
  onFrame();
}
