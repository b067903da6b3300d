// The subcommands of the package's `conclave` program.
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { openEngine } from "./engine.mjs";
import { findBlocks, isMarkdown } from "./fences.mjs";

/** @typedef {ReturnType<typeof openEngine>} Engine */

export const APP = new URL("../dist/", import.meta.url);
/** The parser stops after this many errors. */
const MAX_ERRORS = 50;
export const ONLY_SVG =
  "The npm package exports only SVG images, still or animated. Use conclave-cli for other formats, or Share in the web app.";

/** An error that the user can fix. The program prints its message without a stack trace. */
export class InputError extends Error {}

/**
 * Prints the HTML that embeds a scenario, with the same options and output as `conclave-cli html`.
 *
 * @param {string} input
 * @param {{ site?: string, options?: string, name?: string, above?: string, output?: string }} flags
 */
export async function html(input, { site = "conclave/", options, name = input, above = "0", output }) {
  if (!/^\d+$/.test(above)) throw new InputError(`--above must be a number of lines, not "${above}".`);
  const outcome = await withEngines(async (engineFor) => {
    const engine = engineFor(languageOf(options));
    return engine.html({ scenario: await read(input, engine), site, options });
  });
  print(`${unwrap(outcome, name, Number(above))}\n`, output);
}

/**
 * Validates scenarios and the code blocks of Markdown files, and prints their warnings to standard error.
 *
 * @param {string[]} inputs
 * @param {{ captions?: boolean, strict?: boolean }} flags With `captions`, also prints each caption with the state that it
 *   is shown with. With `strict`, a warning sets the exit code.
 */
export async function check(inputs, { captions, strict }) {
  let hasWarnings = false;
  await forEachScenario(inputs, async (engine, { name, line, ...job }) => {
    const checked = await (line > 0 ? engine.html(job) : engine.check(job));
    unwrap(checked, name, line);
    hasWarnings ||= checked.problems.length > 0;
    if (!captions) return;
    const outcome = await engine.captions(job);
    const place = line > 0 ? `${name}:${line}` : name;
    print(`== ${printable(place)}\n\n${outcome.value ?? unwrap(outcome, name, line)}`);
  });
  if (!strict || !hasWarnings) return;
  console.error('--strict fails on warnings. To dismiss one, add the comment "# ignore-warning" to its line.');
  process.exitCode = 1;
}

/**
 * Prints the events and captions of a run, with the same output as `conclave-cli run --text`.
 *
 * @param {string} input
 * @param {{ text?: boolean, until?: string, choice?: string, output?: string }} flags
 */
export async function run(input, { text, until, choice, output }) {
  if (!text) throw new InputError("Add --text. For a run's summary or events as JSON, use conclave-cli.");
  /** @type {string[]} */
  const reports = [];
  try {
    await forEachScenario([input], async (engine, { name, line, scenario }) => {
      const { value: note } = await engine.length({ scenario, to: until });
      if (note) console.error(`note: ${note}`);
      // In a page, the option concerns only the blocks that have it.
      const outcome = await engine.text({ scenario, to: until, choice });
      if (line > 0 && outcome.value === null && outcome.problems.every(({ path }) => path === "choice")) return;
      const report = unwrap(outcome, name, line);
      reports.push(line > 0 ? `== ${printable(name)}:${line}\n${report}` : report);
    });
  } finally {
    if (reports.length > 0) print(reports.join("\n"), output);
  }
  if (reports.length === 0) throw new InputError(printable(`${input}: no figure has the option "${choice}"`));
}

/**
 * Calls `use` for each input, or for each of its code blocks if it is a Markdown file. Throws all errors at the end.
 *
 * @param {string[]} inputs
 * @param {(engine: Engine, found: { name: string, line: number, scenario: string | Uint8Array, options?: string }) => Promise<void>} use
 */
async function forEachScenario(inputs, use) {
  /** @type {string[]} */
  const errors = [];
  const keep = (/** @type {unknown} */ error) => {
    if (!(error instanceof InputError)) throw error;
    errors.push(error.message);
  };
  await withEngine(async (engine) => {
    for (const name of inputs) {
      const scenario = await read(name, engine).catch(keep);
      if (scenario === undefined) continue;
      const blocks = isMarkdown(name) ? findBlocks(Buffer.from(scenario).toString()) : [];
      for (const found of blocks.length > 0 ? blocks : [{ line: 0, scenario }])
        await use(engine, { name, ...found }).catch(keep);
    }
  });
  if (errors.length > 0) throw new InputError(errors.join("\n"));
}

/**
 * Prints a URL that opens a scenario in the web app.
 *
 * @param {string} input
 * @param {{ base?: string, output?: string }} flags
 */
export async function link(input, { base, output }) {
  const outcome = await withEngine(async (engine) => engine.link({ scenario: await read(input, engine), site: base }));
  print(`${unwrap(outcome, input)}\n`, output);
}

/**
 * Prints an image of a scenario, with the same output as `conclave-cli export --svg` or `--animated-svg`.
 *
 * @param {string} input
 * @param {{ svg?: boolean, "animated-svg"?: boolean, at?: string, from?: string, to?: string, choice?: string,
 *   press?: boolean, theme?: string, phone?: boolean, base?: string, output?: string }} flags
 */
export async function exportImage(input, flags) {
  const { svg, "animated-svg": isAnimated, at, from, to, choice, press, theme, phone, base, output } = flags;
  if (/\.(png|gif)$/i.test(output ?? "")) throw new InputError(ONLY_SVG);
  if (svg && isAnimated) throw new InputError("Choose either --svg or --animated-svg.");
  if (!svg && !isAnimated && !/\.svg$/i.test(output ?? ""))
    throw new InputError(`Add --svg, --animated-svg or -o FILE.svg. ${ONLY_SVG}`);
  if (!isAnimated && (from ?? to) !== undefined) throw new InputError("--from and --to need --animated-svg.");
  if (theme !== undefined && !["auto", "light", "dark"].includes(theme)) {
    throw new InputError(`--theme must be auto, light or dark, not "${theme}".`);
  }
  const job = { site: base, at, from, to, choice, press, stills: [{ theme, phone }] };
  const outcome = await withEngine(async (engine) =>
    engine[isAnimated ? "animation" : "svg"]({ scenario: await read(input, engine), ...job }),
  );
  print(unwrap(outcome, input), output);
}

/** @param {string} language */
export const hasLanguage = (language) =>
  language === "en" || (/^[a-z]{2}$/.test(language) && existsSync(new URL(`${language}/embed.js`, APP)));

/**
 * The language in which to record a block with these options.
 *
 * @param {string} [options]
 */
export function languageOf(options = "") {
  const words = options.match(/(?:"[^"]*"|'[^']*'|[^\s,{}])+/g) ?? [];
  const language = words.flatMap((word) => word.match(/^lang=["']?([a-z]{2})\b/)?.[1] ?? []).at(-1);
  return language !== undefined && hasLanguage(language) ? language : "en";
}

/**
 * Lends `use` an engine for each language that it asks for, and closes them afterward.
 *
 * @template T
 * @param {(engineFor: (language: string) => Engine) => Promise<T>} use
 */
export async function withEngines(use) {
  /** @type {Record<string, Engine>} */
  const engines = {};
  try {
    return await use((language) => (engines[language] ??= openEngine(APP, language)));
  } finally {
    await Promise.all(Object.values(engines).map((engine) => engine.close()));
  }
}

/**
 * @template T
 * @param {(engine: Engine) => Promise<T>} use
 */
const withEngine = (use) => withEngines((engineFor) => use(engineFor("en")));

/**
 * An outcome's errors or warnings, in the CLI's format.
 *
 * @param {import("./engine.mjs").Outcome<unknown>} outcome
 * @param {string} name The file name for messages.
 * @param {number} above The number of lines that precede the scenario in that file.
 */
export function formatProblems({ value, problems }, name, above) {
  const messages = problems.map(({ line, path, message }) =>
    [`${name}:${above + line}`, path, value !== null && "warning", message].filter(Boolean).join(": "),
  );
  if (value === null && problems.length >= MAX_ERRORS) {
    messages.push(`${name}: stopped after ${MAX_ERRORS} errors; fix these to see any others`);
  }
  return messages.map(printable);
}

/** @param {string} text A terminal would interpret the control characters in it. */
const printable = (text) => text.replace(/\p{Cc}/gu, "\ufffd");

/**
 * @param {string} input A scenario file, "-" for standard input, a link or the ID of a built-in scenario.
 * @param {Engine} engine
 * @returns {Promise<string | Uint8Array>}
 */
async function read(input, engine) {
  if (input === "-") return buffer(process.stdin);
  if (existsSync(input)) {
    if (statSync(input).isDirectory()) throw new InputError(`${input}: is a directory`);
    return readFileSync(input);
  }
  const { value } = await engine.link({ scenario: input });
  // The engine explains what is wrong with a link.
  if (value !== null || input.includes("#")) return input;
  throw new InputError(`${printable(input)}: no such file or built-in scenario`);
}

/**
 * Prints an outcome's warnings and returns its value. Throws an `InputError` if it has errors.
 *
 * @template T
 * @param {import("./engine.mjs").Outcome<T>} outcome
 * @param {string} name
 */
function unwrap(outcome, name, above = 0) {
  const messages = formatProblems(outcome, name, above);
  if (outcome.value === null) throw new InputError(messages.join("\n"));
  for (const warning of messages) console.error(warning);
  return outcome.value;
}

/**
 * @param {string} text
 * @param {string} [file]
 */
function print(text, file) {
  if (file === undefined || file === "-") process.stdout.write(text);
  else writeFileSync(file, text);
}
