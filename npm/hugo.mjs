// `conclave hugo`: Hugo can't run programs, so this renders a site's code blocks ahead of time into a data file. The render
// hook (examples/embed/hugo/layouts/_default/_markup/render-codeblock-conclave.html) looks each block up there.
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { InputError, formatProblems, languageOf, withEngines } from "./commands.mjs";
import { hasOnlyScript } from "./copy.mjs";
import { findBlocks, isMarkdown } from "./fences.mjs";

/** Where the recipe copies Conclave to. */
const COPY = "static/conclave";
/** Watching polls, because `fs.watch` loses track of a file that an editor saves by renaming. */
const POLL_MS = 200;

/**
 * @typedef {import("./engine.mjs").Outcome<string>} Outcome
 * @typedef {(job: { scenario: string, options: string }) => Promise<Outcome>} Render
 */

/**
 * @param {string} directory
 * @param {{ output?: string, site?: string, watch?: boolean }} flags
 * @param {string[]} command With `watch`, a program to run once the data file exists. Watching ends when it does.
 */
export async function hugo(directory, { output = "data/conclave.json", site, watch }, command) {
  if (command.length > 0 && !watch) throw new InputError("conclave hugo takes only one directory.");
  const isScriptOnly = site === undefined && hasOnlyScript(COPY);
  await withEngines(async (engineFor) => {
    /** @type {Map<string, Outcome>} */
    const outcomes = new Map();
    /** @type {Render} */
    async function render(job) {
      const key = JSON.stringify(job);
      const cached = outcomes.get(key);
      if (cached) return cached;
      const engine = engineFor(languageOf(job.options));
      const outcome = await engine.html({ ...job, site: site ?? (isScriptOnly ? "" : "conclave/") });
      outcomes.set(key, outcome);
      return outcome;
    }
    const update = () => writeData(markdownFiles(directory), output, render);
    const rendered = snapshot(directory);
    await update();
    if (watch) await watchFiles(directory, rendered, update, command);
  });
}

/** @param {string} directory */
function markdownFiles(directory) {
  const paths = readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => join(directory, name));
  return paths.filter((path) => isMarkdown(path) && statSync(path, { throwIfNoEntry: false })?.isFile()).sort();
}

/**
 * A text that changes whenever a Markdown file does.
 *
 * @param {string} directory
 */
function snapshot(directory) {
  const stamp = (/** @type {string} */ path) => {
    const { mtimeMs, size } = statSync(path);
    return [path, mtimeMs, size];
  };
  return JSON.stringify(markdownFiles(directory).map(stamp));
}

/**
 * @param {string} directory
 * @param {string} rendered The snapshot that the data file was made from.
 * @param {() => Promise<void>} update
 * @param {string[]} command
 */
async function watchFiles(directory, rendered, update, [program, ...args]) {
  let isRunning = true;
  if (program !== undefined) {
    const child = spawn(program, args, { stdio: "inherit" });
    child.once("error", (error) => console.error(`Could not run ${program}: ${error.message}`));
    child.once("close", (code) => {
      isRunning = false;
      process.exitCode = code !== null && code < 0 ? 2 : (code ?? 0);
    });
    for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) process.once(signal, () => child.kill(signal));
  }
  console.log(`Watching ${directory} for changes`);
  while (isRunning) {
    await sleep(POLL_MS);
    try {
      const current = snapshot(directory);
      if (current !== rendered) await update();
      rendered = current;
    } catch (error) {
      // A file can be missing for a moment while an editor saves it. The next round finds it.
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT") throw error;
    }
  }
}

/**
 * Problems are stored rather than reported, because only Hugo knows whether a fence is really a code block. It could
 * also be part of a comment or an example.
 *
 * @param {string[]} files
 * @param {string} output
 * @param {Render} render
 */
async function writeData(files, output, render) {
  const blocks = files.flatMap((file) => findBlocks(readFileSync(file, "utf8")).map((block) => ({ file, ...block })));
  /** @type {Record<string, { options: string, indents: string, html: string, warnings?: string[], errors?: string[] }[]>} By the hash of the scenario's words. */
  const data = {};
  for (const { file, line, options, scenario } of blocks) {
    const words = scenario.replace(/[ \t\r\n]+/g, " ").trim();
    const variants = (data[createHash("md5").update(words).digest("hex")] ??= []);
    const indents = indentation(scenario);
    if (variants.some((variant) => variant.options === options && variant.indents === indents)) continue;
    const outcome = await render({ scenario, options });
    const messages = formatProblems(outcome, file, line);
    variants.push({ options, indents, html: outcome.value ?? "", [outcome.value ? "warnings" : "errors"]: messages });
  }
  mkdirSync(dirname(output), { recursive: true });
  writeFileSync(output, JSON.stringify(data));
  console.log(`Wrote ${output} (code blocks: ${blocks.length})`);
}

/**
 * Each line's indentation relative to the first line's, which YAML cares about. The render hook computes the same.
 *
 * @param {string} scenario
 */
function indentation(scenario) {
  const widths = (scenario.match(/^[ \t]*[^ \t\r\n]/gm) ?? []).map((start) => start.length);
  return widths.map((width) => `${width - widths[0]},`).join("");
}
