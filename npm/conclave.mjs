#!/usr/bin/env node
// The package's `conclave` program: serves the web app, copies it into a site, or validates and renders scenarios.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { listen } from "../scripts/static_server.mjs";
import { InputError, ONLY_SVG, check, exportImage, html, link, run } from "./commands.mjs";
import { copy } from "./copy.mjs";
import { hugo } from "./hugo.mjs";

/** @param {string} path A path relative to the package. */
const packagePath = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

const HELP = `Usage:
  conclave [--port 9000]          Serve the web app locally and print its URL
  conclave copy DIRECTORY         Copy the web app into your site, such as to public/conclave
  conclave check SCENARIO...      Validate scenarios and print only their errors and warnings
  conclave run SCENARIO --text    List a scenario's events and captions with their times
  conclave html SCENARIO          Print HTML that embeds a scenario
  conclave link SCENARIO          Print a URL that opens a scenario in the web app
  conclave export SCENARIO --svg  Print a still image of a scenario, or its story with --animated-svg
  conclave hugo DIRECTORY         Render the code blocks in Hugo's content directory to data/conclave.json

SCENARIO is a file (- for standard input), a link in quotes, or the ID of a built-in scenario.
check and run also take a Markdown file, and go through its code blocks.

Options:
  --port PORT        port to listen on (default: 8080, or the next free port)
  --script-only      copy: copy only embed.js, which is all that recorded figures need
  --lang LANGUAGE    copy: the language of that script, en or de
  --captions         check: also print each caption with the state that it is shown with
  --strict           check: exit with code 1 if there is a warning
  --watch            hugo: render again after each edit; add "-- hugo server" to run that too
  --site URL         html, hugo: URL of the web app (default: conclave/), or "" if you don't host it
  --options TEXT     html: attributes for the element, such as 'start=2s loop caption="A crash"'
  --name FILE        html: file name to use in error messages
  --above LINES      html: number of lines to add to line numbers in error messages
  --base URL         link, export: URL of the web app, to put before the link
  --choice LABEL     run, export: the option of a figure's choices (default: its default option)
  --until TIME       run: the time to stop at (default: the figure's end, or at least 10s)
  --at TIME          export: the time to show, such as 2.5s (default: the run's key moment)
  --from, --to TIME  export: the range of an animation (default: the whole story)
  --press            export: press the figure's button, and show what follows
  --theme THEME      export: auto, light or dark
  --phone            export: use the layout for a phone screen
  -o, --output FILE  run, html, link, export, hugo: write to this file
  --version          print the version
  --help             print this help

Documentation: ${packagePath("docs/figures.md")}
               ${packagePath("docs/site-generators.md")}`;

const STRING = /** @type {const} */ ({ type: "string" });
const BOOLEAN = /** @type {const} */ ({ type: "boolean" });
const OUTPUT = { output: { ...STRING, short: "o" } };

/** @type {Record<string, { flags: object, run: (argument: string, flags: any, all: string[]) => unknown }>} */
const COMMANDS = {
  copy: { flags: { "script-only": BOOLEAN, lang: STRING }, run: copy },
  run: { flags: { text: BOOLEAN, until: STRING, choice: STRING, ...OUTPUT }, run },
  check: { flags: { captions: BOOLEAN, strict: BOOLEAN }, run: (_first, flags, all) => check(all, flags) },
  html: { flags: { site: STRING, options: STRING, name: STRING, above: STRING, ...OUTPUT }, run: html },
  link: { flags: { base: STRING, ...OUTPUT }, run: link },
  export: {
    flags: {
      svg: BOOLEAN,
      "animated-svg": BOOLEAN,
      at: STRING,
      from: STRING,
      to: STRING,
      choice: STRING,
      theme: STRING,
      press: BOOLEAN,
      phone: BOOLEAN,
      base: STRING,
      ...OUTPUT,
    },
    run: exportImage,
  },
  hugo: {
    flags: { site: STRING, watch: BOOLEAN, ...OUTPUT },
    run: (directory, flags, all) => hugo(directory, flags, all.slice(1)),
  },
};
const FLAGS = Object.assign(
  { port: STRING, version: BOOLEAN, help: { ...BOOLEAN, short: "h" } },
  ...Object.values(COMMANDS).map(({ flags }) => flags),
);
const CLI_COMMANDS = ["lab", "search", "schema", "mdbook", "log", "grade", "list", "completions"];
const CLI_FORMATS = ["png", "gif", "sequence", "space-time", "transcript", "mermaid"];

/** Names what is missing from this program, before its options are rejected as unknown. */
function checkCommand() {
  const { values, positionals } = parseArgs({ options: FLAGS, strict: false });
  const [command] = positionals;
  if (values.help || command === undefined) return;
  if (CLI_COMMANDS.includes(command))
    throw new InputError(`The npm package has no "${command}" command. Use conclave-cli.`);
  if (!Object.hasOwn(COMMANDS, command)) throw new InputError(`Unknown command "${command}".\n\n${HELP}`);
  if (command === "export" && CLI_FORMATS.some((format) => format in values)) throw new InputError(ONLY_SVG);
}

async function main() {
  checkCommand();
  /** @type {{ values: any, positionals: string[] }} */
  const { values, positionals } = parseArgs({ options: FLAGS, allowPositionals: true });
  const [command, ...args] = positionals;
  if (values.help) console.log(HELP);
  else if (values.version) console.log(JSON.parse(readFileSync(packagePath("package.json"), "utf8")).version);
  else if (command === undefined) await listen(packagePath("dist"), values.port);
  else if (!args[0]) throw new InputError(`conclave ${command} needs an argument.\n\n${HELP}`);
  else if (args.length > 1 && !["check", "hugo"].includes(command))
    throw new InputError(`conclave ${command} takes only one argument.`);
  else await COMMANDS[command].run(args[0], values, args);
}

// A reader such as `head` may close the pipe early.
process.stdout.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EPIPE") throw error;
});

await main().catch((error) => {
  const isUsageError = String(error?.code).startsWith("ERR_PARSE_ARGS");
  // Errors from the file system have a `syscall`, and their messages name the file.
  if (!(error instanceof InputError || isUsageError || error?.syscall)) throw error;
  console.error(isUsageError ? `${error.message}\n\n${HELP}` : error.message);
  process.exitCode = 2;
});
