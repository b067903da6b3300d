// What the browser tests share. A test file is tests/browser/NAME.test.mjs:
//
//   import { test } from "./harness.mjs";
//   test("the leader can be crashed", async ({ page }) => { ... });
//
// Every test gets a fresh browser context with the app already started. It fails on any console error, page error,
// request to another machine or cookie, whatever it tests.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { timeLimit } from "./setup.mjs";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Whether somebody watches: see run.mjs. */
export const SHOW = process.argv.includes("--show");
/** The folder of the page under test. */
export const PAGE = process.env.PAGE ?? (SHOW ? "target/served" : "dist");

export const VIEWPORTS = {
  desktop: { width: 1280, height: 800 },
  projector: { width: 1920, height: 1080 },
  phone: { width: 375, height: 812 },
  embed: { width: 640, height: 400 },
  "narrow embed": { width: 320, height: 480 },
};
export const THEMES = ["light", "dark"];

const registered = [];

/**
 * Options, all of them optional: `at` (what follows the app's address, say "#/lab"), `viewport` (a name of VIEWPORTS),
 * `theme`, `reducedMotion`, `javaScript` (false to go without), `calm` (true for a first visit: nothing is looked at more
 * closely; else every panel is open, as on a later visit of somebody who opened them), `before` (called with the page before it is opened),
 * `starts` (false if the app is not expected to start), `errors` (patterns of console errors that belong to the test),
 * `seconds` (how long it may take), `alone` (it measures time, uses the clipboard, or keeps this process busy: nothing
 * else runs meanwhile).
 */
export function test(name, options, run) {
  if (typeof options === "function") [options, run] = [{}, options];
  registered.push({ name, options, run });
}

/** The environment of programs that call conclave-cli: built, and on the path. */
export function withCommandLine() {
  execFileSync("cargo", ["test", "-q", "--no-run", "--test", "cli"]); // Reuses the native tests' build of the CLI.
  const folders = [resolve("target/debug"), process.env.PATH, `${process.env.CARGO_HOME ?? `${homedir()}/.cargo`}/bin`];
  return { ...process.env, PATH: folders.join(":") };
}

/** The same test in every viewport and theme, or in those named. */
export function testLooks(name, { viewports = Object.keys(VIEWPORTS), themes = THEMES, ...options }, run) {
  for (const viewport of viewports)
    for (const theme of themes) test(`${name} (${viewport}, ${theme})`, { ...options, viewport, theme }, run);
}

/** Waits until the page shows the app in place of the still picture it opens with, and what comes after it has found its places. */
export async function started(page) {
  await page.locator("#still").waitFor({ state: "detached" });
  await page.waitForFunction(() => !document.querySelector("[data-coming],.with-panels>.rail:empty"));
}

/**
 * Lets this much time pass by the page's own timers, and then two frames. Whatever the page put off for less is done then,
 * however busy the machine is; after a wait by this process's clock it may not be.
 */
export const passes = (page, ms) =>
  page.evaluate((ms) => new Promise((done) => setTimeout(() => requestAnimationFrame(() => requestAnimationFrame(done)), ms)), ms);

/** Reads until it is what is wanted; what it is after twenty seconds is compared. */
export async function becomes(read, wanted) {
  const patience = performance.now() + timeLimit(20) * 1000;
  let now = await read();
  while (!isDeepStrictEqual(now, wanted) && performance.now() < patience) now = await read();
  assert.deepEqual(now, wanted);
}

/** Fails with a readable list if axe finds anything. `disable` names axe rules, each of which needs a reason beside it. */
export async function expectAccessible(page, { disable = [], within = undefined } = {}) {
  // Not by a script tag: the page's own policy forbids inline scripts, for tests as well.
  await page.evaluate(AXE);
  const { violations } = await page.evaluate(
    ([scope, rules]) => axe.run(scope ?? document, { rules }),
    [within, Object.fromEntries(disable.map((rule) => [rule, { enabled: false }]))],
  );
  const list = violations.map((v) => `${v.id}: ${v.help}\n${v.nodes.map((n) => `    ${n.target} ${n.failureSummary}`).join("\n")}`);
  assert.equal(violations.length, 0, `axe found:\n${list.join("\n")}`);
}

/**
 * Runs what is registered, `lanes` tests at a time, each in a context of its own; resolves to how many passed and failed.
 */
export async function runAll(browser, url, { filter = "", lanes = 2, patient = false } = {}) {
  const chosen = registered.filter(({ name }) => name.includes(filter)).map((each) => (patient ? { ...each, options: { ...each.options, seconds: 3600 } } : each));
  const together = chosen.filter(({ options }) => !options.alone);
  const alone = chosen.filter(({ options }) => options.alone);
  const failed = [...(await runEach(browser, url, together, lanes)), ...(await runEach(browser, url, alone))];
  if (failed.length > 0) console.log(`\nFailed:${names(failed)}`);
  return { passed: chosen.length - failed.length, failed: failed.length };
}

const names = (tests) => tests.map(({ name }) => `\n    ${name}`).join("");

/** The tests that failed. */
async function runEach(browser, url, tests, lanes = 1) {
  const [waiting, failed] = [[...tests], []];
  const lane = async () => {
    for (let each = waiting.shift(); each; each = waiting.shift()) {
      const began = performance.now();
      const problem = await runOne(browser, url, each);
      console.log(`test ${each.name} ... ${problem ? "FAILED" : "ok"} (${Math.round(performance.now() - began)} ms)`);
      if (!problem) continue;
      console.log(`${problem.stack ?? problem}\n`);
      failed.push(each);
    }
  };
  await Promise.all(Array.from({ length: lanes }, lane));
  return failed;
}

async function runOne(browser, url, { name, options, run }) {
  const context = await browser.newContext({
    viewport: VIEWPORTS[options.viewport ?? "desktop"],
    colorScheme: options.theme ?? "light",
    reducedMotion: options.reducedMotion ? "reduce" : "no-preference",
    javaScriptEnabled: options.javaScript ?? true,
  });
  try {
    context.setDefaultTimeout(timeLimit(60) * 1000);
    const page = await context.newPage();
    const seen = watch(context, page);
    if (!options.calm)
      await page.addInitScript((panels) => {
        // An empty page has no storage.
        if (location.protocol !== "about:") localStorage["conclave.panels"] ??= panels;
      }, "events node promises logs messages key setup");
    await within(timeLimit(options.seconds ?? 60), async () => {
      await options.before?.(page);
      await page.goto(url + (options.at ?? ""));
      if (options.starts ?? true) await started(page);
      await run({ page, context, url, requests: seen.requests });
    }).catch(async (error) => {
      await picture(page, name);
      throw error;
    });
    const unexpected = seen.errors.filter((text) => !(options.errors ?? []).some((pattern) => pattern.test(text)));
    assert.deepEqual(unexpected, [], "errors in the page");
    assert.deepEqual(seen.foreign, [], "requests to external hosts");
    assert.deepEqual(await context.cookies(), [], "cookies");
  } catch (error) {
    return error;
  } finally {
    await context.close();
  }
}

function watch(context, page) {
  const seen = { requests: [], foreign: [], errors: [] };
  context.on("request", (request) => {
    const { protocol, hostname, href } = new URL(request.url());
    if (!protocol.startsWith("http")) return;
    seen.requests.push(href);
    if (!["127.0.0.1", "localhost"].includes(hostname)) seen.foreign.push(href);
  });
  page.on("console", (message) => message.type() === "error" && seen.errors.push(message.text()));
  page.on("pageerror", (error) => seen.errors.push(String(error)));
  return seen;
}

async function within(seconds, work) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`timed out after ${seconds} s`)), seconds * 1000);
  });
  try {
    await Promise.race([work(), late]);
  } finally {
    clearTimeout(timer);
  }
}

async function picture(page, name) {
  mkdirSync("test-output", { recursive: true });
  await page.screenshot({ path: `test-output/${name.replace(/\W+/g, "-")}.png` }).catch(() => {});
}
