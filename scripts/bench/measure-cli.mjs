// Measures the CPU time of one CLI command, on all its threads.
import { spawnSync } from "node:child_process";

const CPU_LIMIT_S = 20;
/** A command that is faster than this runs several times, and its best time counts. */
const REPEAT_BELOW_MS = 300;
const ROUNDS = 3;
/** Node.js doesn't report a child's CPU time, but Bash does. */
const SCRIPT = `ulimit -t ${CPU_LIMIT_S}; TIMEFORMAT="%3U %3S"; time "$@" >/dev/null`;

/**
 * @param {string} cli
 * @param {string[]} args
 * @returns {import("./report.mjs").Cost}
 */
export function measureCli(cli, args) {
  const times = [runOnce(cli, args)];
  while (times[0] < REPEAT_BELOW_MS && times.length < ROUNDS) times.push(runOnce(cli, args));
  return { cpuMs: Math.min(...times), wasStopped: reachedLimit(times[0]) };
}

/**
 * @param {string} cli
 * @param {string[]} args
 */
function runOnce(cli, args) {
  const { status, stderr, error } = spawnSync("bash", ["-c", SCRIPT, "bash", cli, ...args], {
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C" },
    maxBuffer: Infinity,
  });
  if (error) throw error;
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  const cpuMs = 1000 * (user + system);
  // 1 means that `search` found nothing, or that `check` found a warning.
  if (status !== 0 && status !== 1 && !reachedLimit(cpuMs)) throw new Error(stderr.trim());
  return cpuMs;
}

/** @param {number} cpuMs The kernel's count, which enforces the limit, can be slightly ahead of it. */
function reachedLimit(cpuMs) {
  return cpuMs > 0.95 * 1000 * CPU_LIMIT_S;
}
