// The benchmark's CLI commands. Each gets the usual inputs, and then the large ones.
import { ALGORITHMS, REPLICATING_ALGORITHMS } from "./inputs.mjs";

/** @typedef {(inputs: import("./inputs.mjs").Inputs) => string[]} CliCase The command's arguments. */

const SCENARIO_COMMANDS = [
  "run",
  "run --text",
  "run --events",
  "run --shiviz",
  "export --svg",
  "export --png",
  "export --gif",
  "export --animated-svg",
  "export --sequence",
  "export --space-time",
  "export --transcript",
  "export --mermaid",
  "html",
  "check --strict",
  "link",
];
const FIGURE_COMMANDS = ["export --gif", "export --animated-svg", "html", "check --strict"];
const LOG_COMMANDS = ["log", "log --text --details", "log --svg", "log --animated-svg", "log --sequence"];

/** @type {Record<string, CliCase>} */
export const CLI_CASES = {
  lab: (inputs) => ["lab", "wide-area", "--text", "--seeds", inputs.seeds(1000)],
  "search, nodes": (inputs) => ["search", inputs.cluster("raft"), "--for", "violation", "--without", "no_log_check"],
  grade: (inputs) => ["grade", "two-leaders", inputs.answers()],
  "run, custom code": (inputs) => ["run", inputs.customCode()],
  "run --text, app": (inputs) => ["run", inputs.app(), "--text"],
};
for (const command of SCENARIO_COMMANDS) {
  CLI_CASES[`${command}, faults`] = (inputs) => [...command.split(" "), inputs.faults()];
  CLI_CASES[`${command}, nodes`] = (inputs) => [...command.split(" "), inputs.cluster()];
}
for (const command of FIGURE_COMMANDS) {
  CLI_CASES[`${command}, captions`] = (inputs) => [...command.split(" "), inputs.figure()];
}
for (const command of LOG_COMMANDS) {
  CLI_CASES[command] = (inputs) => [...command.split(" "), inputs.etcdLog()];
}
for (const algorithm of ALGORITHMS) {
  CLI_CASES[`${algorithm}, faults`] = (inputs) => ["run", inputs.faults(algorithm, 100), "--text"];
  CLI_CASES[`${algorithm}, nodes`] = (inputs) => ["run", inputs.cluster(algorithm, 100), "--text"];
}
for (const algorithm of REPLICATING_ALGORITHMS) {
  CLI_CASES[`${algorithm}, spaced writes`] = (inputs) => ["run", inputs.spacedWrites(algorithm)];
  CLI_CASES[`${algorithm}, write bursts`] = (inputs) => ["run", inputs.writeBursts(algorithm)];
}
