// The browser tests: npx playwright test -c tests
// PAGE names the build to test, which is dist/ by default.
import { defineConfig } from "@playwright/test";
import { chromiumOptions } from "../scripts/chromium.mjs";
import { DISABLE_FEATURES } from "../scripts/testing/chromium-features.mjs";

const { args = [], ...chromium } = chromiumOptions();

export default defineConfig({
  testMatch: "*.spec.mjs",
  outputDir: "../test-output",
  fullyParallel: true,
  forbidOnly: Boolean(process.env.CI),
  retries: 0,
  // Tests often wait for playback, so three workers keep two cores busy.
  workers: 3,
  timeout: 90_000,
  expect: { timeout: 30_000 },
  reporter: "list",
  use: {
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
    launchOptions: { ...chromium, args: [...args, DISABLE_FEATURES], slowMo: Number(process.env.SLOW_MO ?? 0) },
  },
  projects: [
    { name: "app", testDir: "browser" },
    { name: "packaging", testDir: "packaging" },
  ],
});
