// Measures the CPU time of one CLI command, on all its threads.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { text } from "node:stream/consumers";

const CPU_LIMIT_S = 20;
/** A command that is faster than this runs several times, and its best time counts. */
const REPEAT_BELOW_MS = 300;
const ROUNDS = 3;
/** Node.js doesn't report a child's CPU time, but Bash does. */
const SCRIPT = `ulimit -S -c 0 -t ${CPU_LIMIT_S}; TIMEFORMAT="%3U %3S"; time "$@"`;

/**
 * @param {string} cli
 * @param {string[]} args
 * @returns {Promise<import("./report.mjs").Cost>}
 */
export async function measureCli(cli, args) {
  const costs = [await runOnce(cli, args)];
  while (costs[0].cpuMs < REPEAT_BELOW_MS && costs.length < ROUNDS) costs.push(await runOnce(cli, args));
  return costs.sort((a, b) => a.cpuMs - b.cpuMs)[0];
}

/**
 * @param {string} cli
 * @param {string[]} args
 */
async function runOnce(cli, args) {
  const child = spawn("bash", ["-c", SCRIPT, "bash", cli, ...args], {
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, LC_ALL: "C" },
  });
  const [stderr, [status]] = await Promise.all([text(child.stderr), once(child, "close")]);
  const wasStopped = status === 128 + constants.signals.SIGXCPU;
  // 1 means that `search` found nothing, or that `check` found a warning.
  if (status !== 0 && status !== 1 && !wasStopped) throw new Error(stderr.trim());
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { cpuMs: 1000 * (user + system), wasStopped };
}
