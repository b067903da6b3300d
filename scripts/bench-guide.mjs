// Measures the guide's first contentful paint on emulated slow 4G, with gzip and an empty cache: node scripts/bench-guide.mjs
import { join } from "node:path";
import { chromium } from "playwright-core";
import { SLOW_4G, chromiumOptions } from "./chromium.mjs";
import { serve } from "./static_server.mjs";

const ROUNDS = 7;

const site = await serve(process.env.DIST ?? join(import.meta.dirname, "../dist"));
const browser = await chromium.launch(chromiumOptions());

/**
 * @param {string} path
 * @returns {Promise<number>} Milliseconds.
 */
async function firstPaint(path) {
  const context = await browser.newContext({ viewport: { width: 375, height: 812 } });
  const page = await context.newPage();
  // Starting the tab's process is not part of loading a page.
  await page.goto(`${site.url}chunks.json`);
  const session = await context.newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", SLOW_4G);
  await page.goto(`${site.url}${path}`, { waitUntil: "domcontentloaded" });
  const paint = await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime);
  const time = await paint.jsonValue();
  await context.close();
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
