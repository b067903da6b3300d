// The main paths in Firefox, driven by WebDriver BiDi: node tests/browser/firefox.mjs
import puppeteer from "puppeteer-core";
import { findFirefox } from "../../scripts/find-program.mjs";
import { walkAll } from "./paths.mjs";

const PATIENCE = 60_000;

const browser = await puppeteer.launch({ browser: "firefox", executablePath: findFirefox(), headless: true });
const isWell = await walkAll("Firefox", async (address) => {
  const page = await browser.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  await page.setViewport({ width: 1280, height: 800 });
  await page.goto(address);
  return {
    until: (check, ...of) => page.waitForFunction(check, { timeout: PATIENCE }, ...of),
    press: async (selector) => (await page.waitForSelector(selector, { visible: true, timeout: PATIENCE })).click(),
    key: (key) => page.keyboard.press(key),
    errors: () => errors,
    close: () => page.close(),
  };
});
await browser.close();
process.exit(isWell ? 0 : 1);
