// Selects and runs test stages, counts their results and formats the summary.
import { spawn } from "node:child_process";
import { stripVTControlCharacters } from "node:util";

/**
 * @typedef {object} Stage
 * @property {string} name
 * @property {"quick" | "full" | "packaging"} tier
 * @property {string} description
 * @property {string[][]} commands Each is a program and its arguments. All of them run, even if one fails.
 * @property {NodeJS.ProcessEnv} [env]
 * @property {boolean} [runsTests] Count the tests that the commands report. Otherwise each command counts as one check.
 * @property {string[]} [needs] Earlier stages that must pass first.
 * @property {boolean} [background] Run alongside the following stages, until one of them needs this one.
 * @property {boolean} [startsAlone] Wait for all background stages, whether or not they pass.
 * @property {boolean} [yieldsToDeadline] Skip the commands that would start after the `deadline`.
 * @property {() => string | undefined} [missingTool] Names a tool that the stage needs and this machine lacks.
 * @property {boolean} [optional] A missing tool skips this stage even with `requireTools`.
 */

/**
 * @typedef {object} Options
 * @property {(text: string) => void} print
 * @property {boolean} [requireTools] A missing tool fails its stage instead of skipping it.
 * @property {number} [deadline] In seconds since this process started.
 */

/** @typedef {{ passed: number, failed: number, skipped: number }} Counts */
/** @typedef {Counts & { name: string, seconds: number, notes: string[] }} Result */

const skip = (/** @type {string} */ note) => ({ passed: 0, failed: 0, skipped: 1, notes: [note] });
const failure = (/** @type {string} */ note) => ({ passed: 0, failed: 1, skipped: 0, notes: [note] });

/**
 * Returns the named stages and tiers with their prerequisites, in the order of `stages`. `--release` stands for
 * `--full --packaging`.
 * @param {Stage[]} stages
 * @param {string[]} names
 */
export function selectStages(stages, names) {
  const selected = new Set();
  const select = (/** @type {string} */ name) => {
    const matches = stages.filter((stage) => name === stage.name || name === `--${stage.tier}`);
    if (matches.length === 0) throw new Error(`Unknown stage "${name}".`);
    for (const stage of matches) {
      selected.add(stage);
      stage.needs?.forEach(select);
    }
  };
  names.flatMap((name) => (name === "--release" ? ["--full", "--packaging"] : name)).forEach(select);
  return stages.filter((stage) => selected.has(stage));
}

/**
 * Adds up the totals that Cargo, Playwright and `node --test` print.
 * @param {string} output
 * @returns {Counts}
 */
export function countTests(output) {
  const sum = (/** @type {RegExp} */ pattern) =>
    [...output.matchAll(pattern)].reduce((total, match) => total + Number(match[1]), 0);
  return {
    passed: sum(/^test result: .*?(\d+) passed/gm) + sum(/^ℹ pass (\d+)$/gm) + sum(/^ {2}(\d+) passed/gm),
    failed:
      sum(/^test result: .*?(\d+) failed/gm) +
      sum(/^ℹ (?:fail|cancelled) (\d+)$/gm) +
      sum(/^ {2}(\d+) (?:failed|interrupted)/gm),
    skipped: sum(/^test result: .*?(\d+) ignored/gm) + sum(/^ℹ skipped (\d+)$/gm) + sum(/^ {2}(\d+) skipped/gm),
  };
}

/**
 * Runs a command, and both prints and captures its standard output.
 * @param {string[]} command
 * @param {Stage["env"]} env
 * @param {(text: string) => void} print
 * @returns {Promise<{ ok: boolean, output: string }>}
 */
function execute([program, ...args], env, print) {
  return new Promise((resolve) => {
    let output = "";
    const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "inherit"] });
    child.stdout.setEncoding("utf8").on("data", (text) => {
      output += text;
      print(text);
    });
    child.on("error", (error) => print(`Could not run ${program}: ${error.message}\n`));
    child.on("close", (code) => resolve({ ok: code === 0, output: stripVTControlCharacters(output) }));
  });
}

/**
 * @param {Stage} stage
 * @param {Result[]} prerequisites
 * @param {Options} options
 * @returns {Promise<Counts & { notes: string[] }>}
 */
async function runStage(stage, prerequisites, { print, requireTools, deadline = Infinity }) {
  const blocker = prerequisites.find(({ passed, failed }) => failed > 0 || passed === 0);
  if (blocker) return skip(`${blocker.name} did not pass`);
  const tool = stage.missingTool?.();
  if (tool) return (requireTools && !stage.optional ? failure : skip)(`${tool} is not installed`);

  const total = { passed: 0, failed: 0, skipped: 0, notes: /** @type {string[]} */ ([]) };
  for (const command of stage.commands) {
    if (stage.yieldsToDeadline && process.uptime() > deadline) {
      total.skipped += 1;
      total.notes.push(`SKIPPED for lack of time: ${command.join(" ")}`);
      continue;
    }
    const { ok, output } = await execute(command, stage.env, print);
    const counts = stage.runsTests ? countTests(output) : { passed: Number(ok), failed: 0, skipped: 0 };
    // A crash, a compile error or a filter that matches nothing reports no failed test, but must still fail the stage.
    if (counts.failed === 0 && (!ok || counts.passed === 0)) {
      counts.failed = 1;
      total.notes.push(`${command.join(" ")} ${ok ? "ran no tests" : "failed"}`);
    }
    total.notes.push(...(output.match(/^test .* \.\.\. FAILED|(?<=^ +)✘.*/gm) ?? []));
    total.passed += counts.passed;
    total.failed += counts.failed;
    total.skipped += counts.skipped;
  }
  return total;
}

/**
 * @param {Stage} stage
 * @param {Result[]} prerequisites
 * @param {Options} options
 * @returns {Promise<Result>}
 */
async function runTimed(stage, prerequisites, options) {
  const { print } = options;
  print(`\n== ${stage.name}: ${stage.description}\n`);
  const start = performance.now();
  const outcome = await runStage(stage, prerequisites, options).catch((error) => failure(error.message));
  const result = { ...outcome, name: stage.name, seconds: (performance.now() - start) / 1000 };
  print(`== ${stage.name}: ${status(result)} (${duration(result.seconds)})\n`);
  return result;
}

/**
 * Starts the stages in order, continuing after failures.
 * @param {Stage[]} stages
 * @param {Options} options
 */
export async function runStages(stages, options) {
  /** @type {Map<string, Promise<Result>>} */
  const started = new Map();
  for (const stage of stages) {
    if (stage.startsAlone) await Promise.all(started.values());
    const needed = await Promise.all((stage.needs ?? []).flatMap((name) => started.get(name) ?? []));
    const result = runTimed(stage, needed, options);
    started.set(stage.name, result);
    if (!stage.background) await result;
  }
  return Promise.all(started.values());
}

/** @param {Counts} counts */
function status({ passed, failed }) {
  if (failed > 0) return "FAILED";
  return passed > 0 ? "ok" : "skipped";
}

/** @param {number} seconds */
function duration(seconds) {
  const rounded = Math.round(seconds);
  return `${Math.floor(rounded / 60)}m ${String(rounded % 60).padStart(2, "0")}s`;
}

/**
 * Formats a table of the stages, the reasons for failures and skips, and a last line with the totals.
 * @param {Result[]} results
 * @param {number} seconds The time for the whole run, in which stages may overlap.
 */
export function summary(results, seconds) {
  const sum = (/** @type {keyof Counts} */ key) => results.reduce((total, result) => total + result[key], 0);
  const total = { name: "total", seconds, passed: sum("passed"), failed: sum("failed"), skipped: sum("skipped") };
  const rows = [
    ["Stage", "Result", "Time", "Passed", "Failed", "Skipped"],
    ...[...results, total].map((row) => [
      row.name,
      status(row),
      duration(row.seconds),
      row.passed,
      row.failed,
      row.skipped,
    ]),
  ];
  return [
    "",
    ...rows.map(([name, ...cells]) => String(name).padEnd(16) + cells.map((cell) => String(cell).padStart(9)).join("")),
    "",
    ...results.flatMap((result) => result.notes.map((note) => `${result.name} (${status(result)}): ${note}`)),
    `${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`,
  ].join("\n");
}
