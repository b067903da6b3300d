// Generates the combined log of three etcd members, in which about every hundredth line starts an election.

const IDS = ["ed683a91a8f49cc4", "6c120a4f29d80e03", "93554fe264581731"];

/**
 * @param {import("./random.mjs").Random} random
 * @param {number} lineCount
 */
export function etcdLog(random, lineCount) {
  /** @type {string[]} */
  const lines = [];
  let time = Date.UTC(2026, 0, 1);
  const write = (/** @type {number} */ member, /** @type {string} */ msg) => {
    const entry = { level: "info", ts: new Date(time).toISOString(), caller: "raft/raft.go:771", msg };
    lines.push(`n${member + 1}  | ${JSON.stringify(entry)}\n`);
  };
  for (let term = 2; lines.length < lineCount; term++) {
    const leader = random.integer(0, IDS.length - 1);
    time += random.integer(10_000, 100_000);
    write(leader, `${IDS[leader]} became candidate at term ${term}`);
    time += random.integer(2, 20);
    for (const [member, id] of IDS.entries()) {
      write(member, `${id} became ${member === leader ? "leader" : "follower"} at term ${term}`);
      write(member, `raft.node: ${id} elected leader ${IDS[leader]} at term ${term}`);
    }
    for (let remaining = random.integer(50, 140); remaining > 0; remaining--) {
      time += 100;
      write(remaining % IDS.length, "finished scheduled compaction");
    }
  }
  return lines.join("");
}
