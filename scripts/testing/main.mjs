// The command line of scripts/test.sh.
import { runStages, selectStages, summary } from "./runner.mjs";
import { STAGES } from "./stages.mjs";

const USAGE = `Usage: scripts/test.sh [--quick] [--full] [--packaging] [--release] [OPTION...] [STAGE...]

Runs the given tiers and stages, and the builds they need. The default is --quick.
--release stands for --full --packaging.

${STAGES.map(({ name, tier, description }) => `  ${name.padEnd(15)}${tier.padEnd(11)}${description}`).join("\n")}

Options:
  --after-quick    leave out the quick stages, because make test has just passed
  --skip-long      leave out the long stage and its build
  --deadline=N     start no further part of the chromium stage after N seconds
  --require-tools  fail a stage whose tool is missing, instead of skipping it
  --list           print the selected stages without running them

Set CHROMIUM=PATH to choose the browser. To run single browser tests after make build: npx playwright test -c tests --project=app NAME`;

const OPTIONS = ["--after-quick", "--skip-long", "--require-tools", "--list"];
const DEADLINE = /^--deadline=(-?\d+)$/;
const LONG_STAGES = ["long-build", "long"];

const args = process.argv.slice(2);
if (args.includes("--help") || args.includes("-h")) {
  console.log(USAGE);
  process.exit(0);
}

const names = args.filter((arg) => !OPTIONS.includes(arg) && !DEADLINE.test(arg));
let stages;
try {
  stages = selectStages(STAGES, names.length > 0 ? names : ["--quick"]);
  if (args.includes("--after-quick")) stages = stages.filter(({ tier }) => tier !== "quick");
  if (args.includes("--skip-long")) stages = stages.filter(({ name }) => !LONG_STAGES.includes(name));
  if (stages.length === 0) throw new Error("No stage is left to run.");
} catch (error) {
  console.error(`${error instanceof Error ? error.message : error}\n\n${USAGE}`);
  process.exit(2);
}

if (args.includes("--list")) {
  console.log(stages.map(({ name }) => name).join("\n"));
  process.exit(0);
}

const results = await runStages(stages, {
  print: (text) => process.stdout.write(text),
  requireTools: args.includes("--require-tools"),
  deadline: Number(args.map((arg) => DEADLINE.exec(arg)?.[1]).find(Boolean) ?? Infinity),
});
console.log(summary(results, process.uptime()));
process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0;
