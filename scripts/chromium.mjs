// How the tests and benchmarks launch the system's Chromium.
import { findChromium } from "./find-program.mjs";

/** @returns {import("@playwright/test").LaunchOptions} */
export function chromiumOptions() {
  const executablePath = findChromium();
  if (!executablePath) throw new Error("Install Chrome, Chromium or Edge, or set CHROMIUM to its path.");
  return {
    executablePath,
    // The sandbox can't start as root, or in most containers. Playwright passes --no-sandbox unless this is true.
    chromiumSandbox: process.getuid?.() !== 0 && process.env.CHROMIUM_SANDBOX !== "0",
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  };
}

/** For `Network.emulateNetworkConditions`: 1.6 Mbit/s down and 750 kbit/s up, in bytes per second. */
export const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };

/**
 * Opens a phone-sized page on slow 4G, with an empty cache.
 *
 * @param {import("playwright-core").Browser} browser
 * @param {string} siteUrl
 */
export async function openSlowPhone(browser, siteUrl) {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 } });
  // Starting the tab's process is not part of loading a page.
  await page.goto(`${siteUrl}chunks.json`);
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", SLOW_4G);
  return page;
}
