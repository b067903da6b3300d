// Generates the benchmark's input files from a seed. The large inputs have ten times as much of one thing.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../project-files.mjs";
import { etcdLog } from "./etcd-log.mjs";
import { Random } from "./random.mjs";

export const REPLICATING_ALGORITHMS = ["raft", "paxos", "zab", "kafka"];
export const ALGORITHMS = [...REPLICATING_ALGORITHMS, "zookeeper", "lease", "bully", "ring"];
const MAX_NODES = 25;
/** Each fault, and the action that ends it. */
const FAULTS = [
  [{ crash: "leader" }, { restart: "leader" }],
  [{ pause: "leader" }, { resume: "leader" }],
  [{ isolate: "leader" }, { heal: true }],
];

/**
 * @template Item
 * @param {number} length
 * @param {(index: number) => Item} create
 */
const times = (length, create) => Array.from({ length }, (_, index) => create(index));

/** Unless noted, each method returns the path of a file. */
export class Inputs {
  #cli;
  #folder;
  /** @type {string | undefined} */
  #answers;

  /** @param {{ seed: number, scale: number, folder: string, cli: string }} options */
  constructor({ seed, scale, folder, cli }) {
    this.#cli = cli;
    this.#folder = folder;
    this.seed = seed;
    this.scale = scale;
    this.nodes = Math.min(3 * scale, MAX_NODES);
    this.algorithm = REPLICATING_ALGORITHMS[(seed + REPLICATING_ALGORITHMS.length - 1) % REPLICATING_ALGORITHMS.length];
  }

  /** A run that grows in length, with a fault every ten seconds. */
  faults(algorithm = this.algorithm, seconds = 20) {
    return this.#scenario({ algorithm, ...this.#faults(seconds * this.scale) });
  }

  /** The same kind of run in a cluster that grows. */
  cluster(algorithm = this.algorithm, seconds = 20) {
    return this.#scenario({ algorithm, nodes: this.nodes, ...this.#faults(seconds) });
  }

  /** A run with an app that depends on the leader. */
  app() {
    return this.#scenario({ algorithm: "raft", app: { pace: "1s" }, ...this.#faults(20 * this.scale) });
  }

  customCode() {
    const code = readFileSync(join(ROOT, "docs/examples/custom/election.js"), "utf8");
    return this.#scenario({ algorithm: "custom", code, ...this.#faults(100 * this.scale) });
  }

  figure() {
    const random = new Random(this.seed);
    const script = times(5 * this.scale, (index) => ({
      at: `${1000 * index + random.integer(400, 600)}ms`,
      caption: `Step ${index + 1}: the cluster runs.`,
      ...(index === 2 && random.pick(FAULTS)[0]),
    }));
    return this.#scenario({ algorithm: this.algorithm, until: `${script.length}s`, figure: {}, script });
  }

  /** @param {string} algorithm */
  spacedWrites(algorithm, count = 1000) {
    const random = new Random(this.seed);
    const script = times(count * this.scale, (index) => ({
      at: `${2000 + 100 * index + random.integer(0, 50)}ms`,
      request: `x=${index}`,
    }));
    return this.#scenario({ algorithm, until: `${3000 + 100 * script.length}ms`, script });
  }

  /** @param {string} algorithm */
  writeBursts(algorithm, size = 1000) {
    const random = new Random(this.seed);
    const script = times(this.scale, (index) => ({
      at: `${2000 + 1000 * index + random.integer(0, 500)}ms`,
      requests: size,
    }));
    return this.#scenario({ algorithm, until: `${script.length + 4}s`, script });
  }

  etcdLog() {
    return this.#write("log", etcdLog(new Random(this.seed), 20_000 * this.scale));
  }

  /** A class's answers to the exercise `two-leaders`, which all differ. */
  answers() {
    const random = new Random(this.seed);
    const row = (/** @type {number} */ index) => {
      const run = {
        algorithm: "raft",
        settings: { preset: "wide" },
        network: { latency: ["30ms", "40ms"] },
        interventions: [{ at: `${3000 + index}ms`, isolate: random.integer(1, 5) }],
      };
      return `Student ${index},https://example.com/${this.link(this.#write("json", JSON.stringify(run)))}\n`;
    };
    return (this.#answers ??= this.#write("csv", `name,link\n${times(30 * this.scale, row).join("")}`));
  }

  /** @param {number} count The usual number of seeds. Returns a range such as `1000..1999`. */
  seeds(count) {
    return `${this.seed * count}..${(this.seed + this.scale) * count - 1}`;
  }

  /** @param {string} scenario Returns the web app's route for this file, which opens at the end of the run. */
  link(scenario) {
    return execFileSync(this.#cli, ["link", scenario], { encoding: "utf8", stdio: "pipe" }).trim();
  }

  /** @param {number} seconds */
  #faults(seconds) {
    const random = new Random(this.seed);
    const script = times(seconds / 10, (index) => {
      const [fault, repair] = random.pick(FAULTS);
      const start = 10_000 * index + random.integer(3000, 5000);
      return [
        { at: `${start}ms`, ...fault },
        { at: `${start + random.integer(2000, 4000)}ms`, ...repair },
      ];
    });
    return { until: `${seconds}s`, script: script.flat() };
  }

  /** @param {object} fields */
  #scenario(fields) {
    return this.#write("json", JSON.stringify({ seed: this.seed, ...fields }));
  }

  /**
   * @param {string} extension
   * @param {string} text
   */
  #write(extension, text) {
    const path = join(this.#folder, `${hash("sha1", text)}.${extension}`);
    writeFileSync(path, text);
    return path;
  }
}
