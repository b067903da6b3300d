// Each page of the release build downloads only the chunks that it uses.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { CHUNKS } from "../../scripts/build/chunk-table.mjs";
import { Embed, ElementHost } from "./pages/embed.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

/** The chunks that each algorithm needs beyond the page's own. */
const ALGORITHMS = {
  raft: [],
  paxos: ["paxos"],
  zab: ["zab", "boxes"],
  bully: ["bully"],
  ring: ["ring"],
  zookeeper: ["zookeeper", "boxes"],
  lease: ["lease", "boxes"],
  appointed: ["appointed", "boxes"],
};
/** The packs of pages and dialogs that an untouched run never needs. */
const UNUSED_PACK = /-shared-(panels|export|tools|learn|analysis)/;
const LEASE_FILE = `title: A fenced write during a pause
algorithm: lease
nodes: 2
settings: { sequencer: true }
work: { job: scheduler }
store: { fencing: on }
script:
  - { when: at work after 2 writes, pause: leader }
  - { after: 5s, resume: leader }
`;

/** Checks that the requests include the `required` chunks, and no other chunk but the `optional` ones. */
async function expectChunks(page, requests, required, optional = []) {
  const files = () => requests.map((url) => url.match(/conclave-[0-9a-f]+-(.+)\.wasm$/)?.[1]);
  const fetched = () => CHUNKS.map(({ name }) => name).filter((name) => files().includes(name));
  await expect.poll(fetched).toEqual(expect.arrayContaining(required));
  await page.waitForLoadState("networkidle");
  expect(fetched().filter((name) => ![...required, ...optional].includes(name))).toEqual([]);
  expect(requests.filter((url) => UNUSED_PACK.test(url))).toEqual([]);
}

function gzipKiB(requests, appUrl) {
  const files = new Set(
    requests.map((url) => new URL(url).pathname.slice(new URL(appUrl).pathname.length) || "index.html"),
  );
  const built = [...files].filter((file) => !file.startsWith("host/"));
  return built.reduce((sum, file) => sum + gzipSync(readFileSync(join(BUILD, file))).length, 0) / 1024;
}

const embedFile = (page, text) =>
  ElementHost.open(page, '<leader-election src="run.yaml"></leader-election>', { "run.yaml": text });

for (const [algorithm, chunks] of Object.entries(ALGORITHMS)) {
  test(`the ${algorithm} Play page loads only its own chunks`, async ({ page, requests }) => {
    await openApp(page, `#/play/${algorithm}?t=20s`, { firstVisit: true });
    await expect(new PlayPage(page).stage.nodes.first()).toBeVisible();
    const cases = ["bully", "ring"].includes(algorithm) ? ["cases"] : [];
    await expectChunks(page, requests, ["address", "answers", "controls", ...chunks, ...cases], ["keeping"]);
  });

  test(`the ${algorithm} embed loads only its own chunks`, async ({ page, requests }) => {
    await page.setViewportSize({ width: 640, height: 400 });
    await openApp(page, `#/embed/${algorithm}?t=20s`, { firstVisit: true });
    await expect(new Embed(page).nodes.first()).toBeVisible();
    await expectChunks(page, requests, ["address", "embed", ...chunks], []);
  });
}

test("a Lease embed from a file stays under 1,300 KiB with gzip", async ({ page, requests, appUrl }) => {
  await page.setViewportSize({ width: 800, height: 600 });
  const { player } = (await embedFile(page, LEASE_FILE)).element();
  await expect(player.title).toHaveText("A fenced write during a pause");
  await expectChunks(page, requests, ["address", "embed", "document", "lease", "boxes"]);
  const size = gzipKiB(requests, appUrl);
  console.log(`Lease embed from a file: ${Math.round(size)} KiB with gzip in ${requests.length} requests`);
  expect(size).toBeLessThan(1300);
});

test("an embedded file can name its algorithm by an alias", async ({ page }) => {
  const { player } = (await embedFile(page, "title: Brokers\nalgorithm: Kafka\nnodes: 3\n")).element();
  await expect(player.title).toHaveText("Brokers");
});
