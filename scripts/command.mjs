// Runs the commands of a build without blocking the development server.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants, getPriority, setPriority } from "node:os";

/** @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set();
process.once("exit", () => running.forEach((child) => child.kill()));

/**
 * @param {string} description What the command does, for the error message.
 * @param {string[]} command
 * @param {{ env?: NodeJS.ProcessEnv, signal?: AbortSignal, yieldsCpu?: boolean }} [options] After an abort, the
 *   promise resolves once the process has ended. `yieldsCpu` lets it use mostly the cores that other work leaves idle.
 * @returns {Promise<string>} The standard output.
 */
export async function run(description, [program, ...args], { env, signal, yieldsCpu } = {}) {
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"], env: { ...process.env, ...env } });
  if (yieldsCpu && child.pid) setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  running.add(child);
  signal?.addEventListener("abort", () => child.kill());
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text) => (output += text));
  const [status] = await once(child, "close").finally(() => running.delete(child));
  if (status !== 0 && !signal?.aborted) throw new Error(`${description} failed.`);
  return output.trim();
}
