// The main paths, for engines other than the one that all the *.spec.mjs files run in: only what another engine could do
// otherwise. Each is walked by whoever drives the browser: firefox.mjs, webkit.mjs.
import assert from "node:assert/strict";
import { join } from "node:path";
import { serve } from "../../scripts/static_server.mjs";

process.chdir(join(import.meta.dirname, "../.."));

/** In the page: whether one of these elements says it. */
const isSaid = (selector, pattern) =>
  [...document.querySelectorAll(selector)].some((one) => new RegExp(pattern).test(one.textContent));

/** `until` waits until a function of the page answers, `press` clicks like a visitor what can be seen, `key` presses a key. */
const PATHS = {
  "a leader is crashed by its button, and another takes over": ["#/play/raft", async ({ until, press }) => {
    await until(isSaid, ".headline h1", "is the leader in term 1");
    await press('.action-bar [aria-keyshortcuts="K"]');
    await until(isSaid, ".headline h1", "took over");
  }],
  "the space bar pauses, and a letter crashes": ["#/play/raft", async ({ until, key }) => {
    await until(isSaid, ".headline h1", "is the leader in term 1");
    await key(" ");
    await until(() => document.querySelector('.transport [aria-label="Play"]') !== null);
    await key("k");
    await until(isSaid, ".headline h1", "Leader N. crashed|No leader");
  }],
  "a lesson asks, and the run answers": ["#/learn/what-a-leader-is-for/4", async ({ until, press }) => {
    await press('[data-act="Answer"]');
    await until(isSaid, ".feedback", "Correct|Not quite");
  }],
  "two runs are compared": ["#/compare/raft+bully/minority?t=5000", async ({ until }) => {
    await until(isSaid, '[data-side="right"] h2', "sold twice|Two leaders");
  }],
  "the lab measures": ["#/lab/figure-16-range", async ({ until }) => {
    await until(() => document.querySelector('.lab-progress[data-phase="Done"]') !== null);
  }],
  "a run is embedded": ["#/embed/raft?scene=raft-stale-leader&t=1600", async ({ until }) => {
    await until(isSaid, ".embed .headline-title", "Two leaders");
  }],
};

/** Walks them all. `open` answers with a page at this address, which has besides the above `errors` and `close`. */
export async function walkAll(engine, open) {
  const server = await serve(process.env.PAGE ?? "dist", { base: "/some/path/" });
  let [passed, failed] = [0, 0];
  for (const [name, [at, walk]] of Object.entries(PATHS)) {
    const page = await open(`${server.url}${at}`);
    try {
      await walk(page);
      assert.deepEqual(await page.errors(), []);
      passed += 1;
      console.log(`test ${engine}: ${name} ... ok`);
    } catch (error) {
      failed += 1;
      console.log(`test ${engine}: ${name} ... FAILED\n${error.stack}\n${await page.errors()}`);
    }
    await page.close();
  }
  await server.close();
  console.log(`\ntest result: ${failed ? "FAILED" : "ok"}. ${passed} passed; ${failed} failed`);
  return failed === 0;
}
