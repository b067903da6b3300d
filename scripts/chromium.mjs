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
