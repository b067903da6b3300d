// The benchmark's visits to the web app. A case that is a function gets the usual inputs, and then the large ones.
import { REPLICATING_ALGORITHMS } from "./inputs.mjs";

/**
 * @typedef {import("./inputs.mjs").Inputs} Inputs
 * @typedef {import("./page-steps.mjs").Step} Step
 * @typedef {{ setup?: Step[], steps: Step[] }} Visit Only `steps` are measured.
 */

const CONTROLS = { wait: ".action-bar button" };

/** @type {(route: string) => Step[]} */
const open = (route) => [{ go: route }, CONTROLS];
/** @type {(...labels: string[]) => Step[]} */
const clicks = (...labels) => labels.map((click) => ({ click }));
const PAUSED_RUN = open("#/play/raft?t=2s");
/** @type {(...steps: Step[]) => Visit} Starts from a paused run. */
const fromPlay = (...steps) => ({ setup: PAUSED_RUN, steps });
/** @type {(inputs: Inputs) => Step[]} */
const longRun = (inputs) => open(inputs.link(inputs.faults(inputs.algorithm, 60)));
/** @type {(inputs: Inputs) => Step[]} */
const cluster = ({ algorithm, nodes, seed }) => open(`#/play/${algorithm}?n=${nodes}&seed=${seed}&t=60s`);
/** @type {(inputs: Inputs) => Step[]} */
const shortRun = (inputs) => open(inputs.link(inputs.faults()));

/** @type {Record<string, Visit | ((inputs: Inputs) => Visit)>} */
export const WEB_CASES = {
  "open a run, faults": (inputs) => ({ steps: longRun(inputs) }),
  "open a run, nodes": (inputs) => ({ steps: cluster(inputs) }),
  "play, nodes": (inputs) => ({ setup: cluster(inputs), steps: [{ type: " " }, { idleMs: 2000 }] }),
  "crash, nodes": (inputs) => ({ setup: cluster(inputs), steps: [{ click: "Crash" }, { idleMs: 2000 }] }),
  "previous and next change, faults": (inputs) => ({
    setup: longRun(inputs),
    steps: clicks("Previous change", "Next change"),
  }),
  "previous and next change, nodes": (inputs) => ({
    setup: cluster(inputs),
    steps: clicks("Previous change", "Next change"),
  }),
  "seek, faults": (inputs) => ({
    setup: [...longRun(inputs), { click: "Simulated time" }, { wait: "input:focus" }],
    steps: [{ type: `${31_000 * inputs.scale}\n` }],
  }),
  "side panels, faults": (inputs) => ({
    setup: longRun(inputs),
    steps: clicks("Log", "Fencing", "Pseudocode", "Inspect"),
  }),
  "timeout menu, nodes": (inputs) => ({
    setup: cluster(inputs),
    steps: [{ click: "Timeout" }, { wait: ".menu [aria-busy=false]" }],
  }),
  "share a link and an embed, faults": (inputs) => ({ setup: shortRun(inputs), steps: clicks("Share", "Embed") }),
  "share a figure, captions": (inputs) => ({
    setup: [...open(inputs.link(inputs.figure())), { click: "Share" }],
    steps: [{ click: "Figure" }, { wait: "dialog leader-election" }, { idleMs: 500 }],
  }),
  "export images, faults": (inputs) => ({
    setup: [...shortRun(inputs), { click: "Share" }],
    steps: clicks("Image", "Animation", "Sequence diagram", "Space-time diagram", "Transcript"),
  }),
  "export a gif, nodes": ({ algorithm, nodes, seed }) => ({
    setup: [...open(`#/play/${algorithm}?n=${nodes}&seed=${seed}&t=2s`), ...clicks("Share", "Image", "GIF")],
    steps: [{ click: "Save GIF" }, { read: "Saved the GIF" }],
  }),
  counterexample: {
    setup: [
      ...PAUSED_RUN,
      ...clicks("More", "Break the rules", "Disable a rule"),
      { focus: "[data-rule=no_log_check]" },
      { type: " " },
    ],
    steps: [{ click: "Find a counterexample" }, { wait: ".tale" }, { idleMs: 500 }],
  },
  "compare, time": ({ algorithm, scale }) =>
    fromPlay({ go: `#/compare/${algorithm}+bully/crash?t=${10 * scale}s` }, { wait: ".verdict" }),
  "lab, seeds": (inputs) =>
    fromPlay({ go: `#/lab/wide-area?seeds=${inputs.seeds(100)}` }, { wait: ".lab-progress[data-phase=Done]" }),
  "logs, lines": (inputs) => ({
    setup: [{ go: "#/logs" }, { wait: ".logs-paste" }],
    steps: [{ upload: inputs.etcdLog() }, { wait: ".logs-story" }],
  }),
  "grade, answers": (inputs) => ({
    setup: [{ go: "#/learn/grade?exercise=two-leaders" }, { wait: "main input[type=file]" }],
    steps: [{ upload: inputs.answers() }, { wait: ".grade-totals" }],
  }),
  "search field": fromPlay({ focus: ".header-search input" }, { type: "leader" }, { wait: ".search-suggestions a" }),
  "search page": fromPlay({ go: "#/search?q=why+does+a+leader+need+a+majority" }, { wait: ".site-results a" }),
  "code editor": fromPlay({ go: "#/play/custom?t=1s" }, { wait: ".code-status:not(.edited)" }, { idleMs: 1000 }),
  learn: fromPlay({ go: "#/learn" }, { wait: ".learn-cards" }),
  lesson: fromPlay({ go: "#/learn/raft-election" }, { read: "Next" }, { idleMs: 1000 }),
  exercise: fromPlay({ go: "#/learn/exercises/two-leaders" }, { read: "Two leaders with one fault" }, { idleMs: 500 }),
  "interview question": fromPlay(
    { go: "#/learn/interview/split-brain?ask=0" },
    { read: "What is split brain" },
    { idleMs: 500 },
  ),
  scorecard: fromPlay({ go: "#/learn/interview/mock/kafka?part=scorecard" }, { wait: ".scorecard-results" }),
  embed: { steps: [{ go: "#/embed/raft?t=2s" }, { wait: ".stage .st-timer" }] },
  guide: { steps: [{ go: "guide/" }, { idleMs: 1000 }] },
};
for (const algorithm of REPLICATING_ALGORITHMS) {
  WEB_CASES[`${algorithm}, write bursts`] = (inputs) =>
    fromPlay(...open(inputs.link(inputs.writeBursts(algorithm, 200))));
}
