// Formats the benchmark's results, with the worst ratios first.

/**
 * @typedef {object} Cost
 * @property {number} cpuMs
 * @property {number} [longestTaskMs] Only in the web app.
 * @property {boolean} [wasStopped] Whether the case reached its time limit, so that the real cost is higher.
 *
 * @typedef {object} Result
 * @property {string} name
 * @property {Cost} [usual]
 * @property {Cost} [large] Missing if the feature takes no input.
 * @property {string} [text] The outcome of a timing.
 * @property {string} [error]
 */

const MAX_RATIO = 15;
const MAX_TASK_MS = 300;
const HEADER = ["Case", "Ratio", "CPU ms", "at 10×", "Longest task", "at 10×", ""];

/** @param {Result[]} results */
export function formatReport(results) {
  const costs = results.filter(({ usual }) => usual).toSorted((a, b) => ratio(b) - ratio(a));
  const sections = [
    costs.length > 0 ? formatTable([HEADER, ...costs.map(toRow)]) : [],
    results.flatMap(({ name, text }) => (text ? `${name}: ${text}` : [])),
    results.flatMap(({ name, error }) => (error ? `${name} failed: ${error}` : [])),
  ];
  return sections.flatMap((lines) => (lines.length > 0 ? lines.join("\n") : [])).join("\n\n");
}

/** @param {Result} result */
function ratio({ usual, large }) {
  return usual && large ? large.cpuMs / Math.max(usual.cpuMs, 1) : 0;
}

/** @param {Result} result */
function toRow(result) {
  const costs = [result.usual, result.large];
  const flags = [];
  if (ratio(result) > MAX_RATIO) flags.push(`ratio over ${MAX_RATIO}`);
  if (costs.some((cost) => (cost?.longestTaskMs ?? 0) > MAX_TASK_MS)) flags.push(`task over ${MAX_TASK_MS} ms`);
  if (costs.some((cost) => cost?.wasStopped)) flags.push("stopped at the time limit");
  const times = [...costs.map((cost) => cost?.cpuMs), ...costs.map((cost) => cost?.longestTaskMs)];
  return [
    result.name,
    result.large ? ratio(result).toFixed(1) : "",
    ...times.map((ms) => (ms === undefined ? "" : Math.round(ms).toLocaleString("en"))),
    flags.join(", "),
  ];
}

/** @param {string[][]} rows The first and last columns hold text, and the others hold numbers. */
function formatTable(rows) {
  const widths = HEADER.map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const pad = (/** @type {string} */ cell, /** @type {number} */ column) =>
    column === 0 || column === HEADER.length - 1 ? cell.padEnd(widths[column]) : cell.padStart(widths[column]);
  return rows.map((row) => row.map(pad).join("  ").trimEnd());
}
