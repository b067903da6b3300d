// Measures the guide's first contentful paint on emulated slow 4G, with gzip and an empty cache: node scripts/bench-guide.mjs
import { join } from "node:path";
import { chromium } from "playwright-core";
import { chromiumOptions, openSlowPhone } from "./chromium.mjs";
import { serve } from "./static_server.mjs";

const ROUNDS = 7;

const site = await serve(process.env.DIST ?? join(import.meta.dirname, "../dist"));
const browser = await chromium.launch(chromiumOptions());

/**
 * @param {string} path
 * @returns {Promise<number>} Milliseconds.
 */
async function firstPaint(path) {
  const page = await openSlowPhone(browser, site.url);
  await page.goto(`${site.url}${path}`, { waitUntil: "domcontentloaded" });
  const paint = await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime);
  const time = await paint.jsonValue();
  await page.close();
  return Math.round(time);
}

try {
  for (const path of ["guide/", "de/guide/"]) {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await firstPaint(path));
    times.sort((a, b) => a - b);
    console.log(`${path.padEnd(10)} median ${times[ROUNDS >> 1]} ms, from ${times[0]} to ${times.at(-1)} ms`);
  }
} finally {
  await browser.close();
  await site.close();
}
