// Runs the same scenarios on real etcd and on the etcd preset, and prints the outcomes as a Markdown table.
// Usage: node scripts/compare-etcd/main.mjs [PART OF A TITLE]. ETCD and CONCLAVE_CLI override the two programs.
// The exit code is 0 if the outcomes match, 1 if there is an unexplained difference and 2 if the comparison couldn't be completed.
import { execFileSync } from "node:child_process";
import { isDeepStrictEqual } from "node:util";
import { debugCli } from "../cargo.mjs";
import { RealCluster } from "./real-cluster.mjs";
import { SCENARIOS, runScenario } from "./scenarios.mjs";
import { SimulatedCluster } from "./simulated-cluster.mjs";

/** @import { Scenario } from "./scenarios.mjs" */

const ETCD = process.env.ETCD || "etcd";
const CLI = process.env.CONCLAVE_CLI || debugCli();
/** The simulated outcome must be the same for each of these seeds. */
const SEEDS = [1, 2, 3, 4, 5];
/** The number of etcd clusters that run at once. They spend most of their time waiting for timeouts. */
const CONCURRENCY = 3;

/**
 * The first line that `program --version` prints.
 * @param {string} program
 * @param {string} remedy What to do if the program can't be run.
 */
function versionOf(program, remedy) {
  try {
    return execFileSync(program, ["--version"], { encoding: "utf8", env: { PATH: process.env.PATH } }).split("\n")[0];
  } catch (cause) {
    throw new Error(`Couldn't run "${program}". ${remedy}`, { cause });
  }
}

/**
 * Returns the scenario's outcome on etcd and in the simulator, which lists several if they depend on the seed.
 * @param {Scenario} scenario
 */
async function compare(scenario) {
  const simulated = new Set();
  for (const seed of SEEDS) simulated.add(await runScenario(scenario, new SimulatedCluster(CLI, scenario, seed)));
  const cluster = new RealCluster();
  try {
    await cluster.launch(ETCD, scenario);
    return { etcd: await runScenario(scenario, cluster), simulated: [...simulated].join(" *or* ") };
  } finally {
    await cluster.stop();
  }
}

async function main() {
  const etcdVersion = versionOf(ETCD, "Install etcd 3.4.16 or later, or set ETCD to its path.").replace(" Version:", "");
  versionOf(CLI, "Run cargo build, or set CONCLAVE_CLI to its path.");
  const filter = process.argv[2] ?? "";
  const scenarios = SCENARIOS.filter(({ title }) => title.toLowerCase().includes(filter.toLowerCase()));
  if (scenarios.length === 0) throw new Error(`No scenario has "${filter}" in its title.`);

  /** @type {string[]} */
  const rows = [];
  let differences = 0;
  // The workers share one iterator, so each scenario runs once.
  const pending = scenarios.entries();
  const worker = async () => {
    for (const [index, scenario] of pending) {
      const { etcd, simulated } = await compare(scenario).catch((cause) => {
        throw new Error(`${scenario.title}: ${cause.message}`, { cause });
      });
      const isExplained = isDeepStrictEqual({ etcd, simulated }, scenario.versionDifference);
      const isOk = etcd === simulated || isExplained;
      console.error(`${isOk ? "ok       " : "DIFFERENT"} ${scenario.title}`);
      const conclave = etcd === simulated ? "Same" : `${simulated}${isExplained ? " (as in newer etcd)" : ""}`;
      rows[index] = `| ${scenario.title} | ${scenario.voters} | ${etcd} | ${conclave} |`;
      if (!isOk) differences += 1;
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));

  console.log([`| Scenario | Voters | ${etcdVersion} | Conclave |`, "|---|--:|---|---|", ...rows].join("\n"));
  console.error(`Scenarios: ${scenarios.length}. Unexplained differences: ${differences}.`);
  return differences === 0 ? 0 : 1;
}

try {
  process.exitCode = await main();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  // Don't wait for the other scenarios. The exit handler stops their servers.
  process.exit(2);
}
