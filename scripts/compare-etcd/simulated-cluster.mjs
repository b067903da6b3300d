// A cluster that conclave-cli simulates with the etcd preset. Each step extends the script and replays the run.
import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** @import { ChangeOutcome, Cluster } from "./scenarios.mjs" */

/**
 * The fields that this module reads from the output of `conclave-cli run --events`.
 * @typedef {{ node: number, status: string, role: string | null, commit?: number, last_index?: number }} NodeSummary
 * @typedef {{ kind: string, at_us: number, request?: number, answer?: string, found?: string, nodes?: NodeSummary[] }} Line
 */

/** The simulated time that a request or an election gets to finish. etcd's request timeout is 7 s. */
const STEP_MS = 10_000;
/** The simulated time between a fault and the next step. */
const FAULT_MS = 5;

/** @implements {Cluster} */
export class SimulatedCluster {
  #cli;
  #scenario;
  /** @type {object[]} */
  #script = [];
  #nowMs = 0;

  /**
   * @param {string} cli The path of conclave-cli.
   * @param {{ voters: number, spares?: number }} size
   * @param {number} seed
   */
  constructor(cli, { voters, spares = 0 }, seed) {
    const stopped = Array.from({ length: spares }, (_, index) => [voters + 1 + index, { down: true }]);
    this.#cli = cli;
    this.#scenario = {
      algorithm: "raft",
      nodes: voters + spares,
      seed,
      settings: { preset: "etcd", members: voters },
      network: { latency: ["1ms", "3ms"], transport: "tcp" },
      initial: Object.fromEntries(stopped),
    };
  }

  /** @param {number} node */
  async start(node) {
    this.#schedule({ restart: node }, FAULT_MS);
  }

  /** @param {number} node */
  async kill(node) {
    this.#schedule({ crash: node }, FAULT_MS);
  }

  /** @param {number} node */
  async pause(node) {
    this.#schedule({ pause: node }, FAULT_MS);
  }

  /** @param {number} node */
  async resume(node) {
    this.#schedule({ resume: node }, 0);
  }

  /** @type {Cluster["transfer"]} */
  async transfer(leader, node) {
    this.#schedule({ transfer: node, from: leader }, FAULT_MS);
  }

  async settle() {
    this.#nowMs += STEP_MS;
    return (await this.#runningNodes()).find((node) => node.role === "leader")?.node;
  }

  /** @type {Cluster["write"]} */
  async write(via, value) {
    const response = await this.#request({ request: `x=${value}`, to: via });
    return response?.answer === "written" ? "committed" : "fails";
  }

  /** @param {number} via */
  async read(via) {
    const response = await this.#request({ read: "x", of: via });
    return response?.answer === "read" ? (response.found?.replace("x=", "") ?? "nothing") : "fails";
  }

  /** @type {Cluster["add"]} */
  add(via, node, isLearner) {
    return this.#change({ add: node, learner: isLearner, by: via });
  }

  /** @type {Cluster["promote"]} */
  promote(via, node) {
    return this.#change({ promote: node, by: via });
  }

  /** @type {Cluster["remove"]} */
  remove(via, node) {
    return this.#change({ remove: node, by: via });
  }

  /**
   * @param {object} action
   * @param {number} durationMs
   */
  #schedule(action, durationMs) {
    this.#script.push({ at: `${this.#nowMs}ms`, ...action });
    this.#nowMs += durationMs;
  }

  /**
   * Sends a client request and returns its response, if it gets one.
   * @param {object} action
   */
  async #request(action) {
    const sentAtUs = this.#nowMs * 1000;
    this.#schedule(action, STEP_MS);
    const lines = await this.#replay();
    const id = lines.find((line) => line.kind === "asked" && line.at_us === sentAtUs)?.request;
    return lines.find((line) => line.kind === "answered" && line.request === id);
  }

  /**
   * Requests a membership change. A refused change adds nothing to the log, and an applied one commits an entry.
   * @param {object} action
   * @returns {Promise<ChangeOutcome>}
   */
  async #change(action) {
    const highest = async (/** @type {"commit" | "last_index"} */ field) =>
      Math.max(...(await this.#runningNodes()).map((node) => node[field] ?? 0));
    const lastIndex = await highest("last_index");
    this.#schedule(action, STEP_MS);
    if ((await highest("last_index")) === lastIndex) return "refused";
    return (await highest("commit")) > lastIndex ? "applied" : "times out";
  }

  async #runningNodes() {
    const summary = (await this.#replay()).find((line) => line.kind === "summary");
    return (summary?.nodes ?? []).filter((node) => node.status === "up");
  }

  /** @returns {Promise<Line[]>} */
  async #replay() {
    const args = ["run", "-", "--events", "--until", `${this.#nowMs}ms`];
    const run = promisify(execFile)(this.#cli, args, { maxBuffer: 2 ** 28 });
    // If the CLI fails to start, `run` rejects with the cause.
    run.child.stdin?.on("error", () => {}).end(JSON.stringify({ ...this.#scenario, script: this.#script }));
    const { stdout } = await run;
    return stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
  }
}
