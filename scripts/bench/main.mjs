// Benchmarks every feature through the CLI and the web app. docs/performance.md explains the results.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { chromiumOptions } from "../chromium.mjs";
import { ROOT } from "../project-files.mjs";
import { serve } from "../static_server.mjs";
import { CLI_CASES } from "./cli-cases.mjs";
import { Inputs } from "./inputs.mjs";
import { measureCli } from "./measure-cli.mjs";
import { measureWeb } from "./measure-web.mjs";
import { formatReport } from "./report.mjs";
import { TIMINGS } from "./timings.mjs";
import { WEB_CASES } from "./web-cases.mjs";

const USAGE = `Usage: node scripts/bench/main.mjs [FILTER] [OPTIONS]

  FILTER         A regular expression for the names of the cases to run, such as "^cli" or "gif"
  --seed N       Generates other inputs (default: 1)
  --cli PATH     The CLI to measure, which also makes the web app's links (default: target/release/conclave-cli)
  --site FOLDER  The built web app to measure (default: dist)
  --throttle N   How many times slower the CPU is in the web cases (default: 4)
  --list         Prints the names of the cases`;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    cli: { type: "string", default: join(ROOT, "target/release/conclave-cli") },
    site: { type: "string", default: join(ROOT, "dist") },
    throttle: { type: "string", default: "4" },
    list: { type: "boolean" },
    help: { type: "boolean" },
  },
});
const filter = new RegExp(positionals[0] ?? "", "i");
const cliCases = select("cli", CLI_CASES);
const webCases = select("web", WEB_CASES);
const timings = select("timing", TIMINGS);
const names = [...cliCases, ...webCases, ...timings].map(([name]) => name);
const needsBrowser = webCases.length + timings.length > 0;
const throttling = Number(options.throttle);
const cli = resolve(options.cli);

if (options.help || options.list) {
  console.log(options.help ? USAGE : names.join("\n"));
  process.exit();
}
if (names.length === 0) fail(`No case matches ${filter}. --list prints their names.`);
if (!/^\d{1,9}$/.test(options.seed)) fail("--seed must be a whole number of up to nine digits.");
if (!(throttling >= 1)) fail("--throttle must be at least 1.");
if (cliCases.length + webCases.length > 0 && !existsSync(cli)) {
  fail(`${cli} doesn't exist. Run \`cargo build --release\`, or pass --cli.`);
}
if (needsBrowser && !existsSync(join(options.site, "index.html"))) {
  fail(`${options.site} has no web app. Run \`make build\`, or pass --site.`);
}

const folder = mkdtempSync(join(tmpdir(), "conclave-bench-"));
process.once("exit", () => rmSync(folder, { recursive: true }));
process.once("SIGINT", () => process.exit(130));
const [usual, large] = [1, 10].map((scale) => new Inputs({ seed: Number(options.seed), scale, folder, cli }));
/** @type {import("./report.mjs").Result[]} */
const results = [];

for (const [name, args] of cliCases) {
  await record(name, async () => ({
    usual: await measureCli(cli, args(usual)),
    large: await measureCli(cli, args(large)),
  }));
}
if (needsBrowser) {
  const site = await serve(options.site);
  const browser = await chromium.launch(chromiumOptions());
  for (const [name, webCase] of webCases) {
    const measure = (/** @type {import("./web-cases.mjs").Visit} */ visit) =>
      measureWeb(browser, site.url, visit, throttling);
    await record(name, async () => {
      if (typeof webCase !== "function") return { usual: await measure(webCase) };
      return { usual: await measure(webCase(usual)), large: await measure(webCase(large)) };
    });
  }
  for (const [name, time] of timings) {
    await record(name, async () => ({ text: await time(browser, site.url) }));
    await Promise.all(browser.contexts().map((context) => context.close()));
  }
  await browser.close();
  await site.close();
}
console.log(`Seed ${options.seed}. Cases that name no algorithm use ${usual.algorithm}.\n\n${formatReport(results)}`);
process.exitCode = results.some(({ error }) => error) ? 1 : 0;

/**
 * @template Case
 * @param {string} prefix
 * @param {Record<string, Case>} cases
 * @returns {[string, Case][]} Those whose full names match the filter.
 */
function select(prefix, cases) {
  return Object.entries(cases).flatMap(([name, value]) =>
    filter.test(`${prefix} ${name}`) ? [[`${prefix} ${name}`, value]] : [],
  );
}

/**
 * Runs one case. A failure doesn't stop the others.
 *
 * @param {string} name
 * @param {() => Promise<Omit<import("./report.mjs").Result, "name">>} measure
 */
async function record(name, measure) {
  console.error(`[${results.length + 1}/${names.length}] ${name}`);
  results.push({ name, ...(await measure().catch((error) => ({ error: String(error.message).split("\n")[0] }))) });
}

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exit(2);
}
