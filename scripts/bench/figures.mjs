// Compares pages with recorded figures, Mermaid diagrams and asciinema recordings: node scripts/bench/figures.mjs
// Prints what each downloads with gzip, and when it first moves or draws on slow 4G. Installs the two peers in a
// temporary folder.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";
import { openEngine } from "../../npm/engine.mjs";
import { SLOW_4G, chromiumOptions } from "../chromium.mjs";

const PEERS = ["mermaid@13.0.0", "asciinema-player@3.19.0"];
const FIGURES = ["failover", "heartbeat", "split-brain", "lease-expiry", "fenced-write"];
const LOADS = 3;
/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".mjs": "text/javascript" };

process.chdir(join(import.meta.dirname, "../.."));
const dist = resolve(process.env.DIST ?? "dist");
const site = mkdtempSync(join(tmpdir(), "conclave-figures-"));
symlinkSync(dist, join(site, "conclave"));
execFileSync("npm", ["install", "--prefix", site, "--no-audit", "--no-fund", "--ignore-scripts", ...PEERS]);

const engine = openEngine(pathToFileURL(`${dist}/`));
const figures = await Promise.all(
  FIGURES.map(
    async (name) =>
      (await engine.html({ scenario: readFileSync(`assets/figures/${name}.yaml`), site: "conclave/" })).value,
  ),
);
await engine.close();
const terminalOutput = Array.from({ length: 40 }, (_, line) => [line / 4, "o", `n${(line % 3) + 1}: term ${line}\r\n`]);
const cast = [{ version: 2, width: 60, height: 12 }, ...terminalOutput].map((line) => JSON.stringify(line)).join("\n");
writeFileSync(join(site, "run.cast"), cast);
const ASCIINEMA = "node_modules/asciinema-player/dist/bundle/asciinema-player";

/**
 * Each page sets `window.startedAt` when it first moves or draws.
 *
 * @type {Record<string, (count: number) => string>}
 */
const PAGES = {
  Conclave: (count) => `<script src="conclave/embed.js" defer></script>${figures.slice(0, count).join("")}
    <script>document.querySelector("leader-election").addEventListener("statechange", () => requestAnimationFrame(start))</script>`,
  Mermaid: (
    count,
  ) => `${'<pre class="mermaid">sequenceDiagram\nN1->>N2: RequestVote\nN2->>N1: Vote</pre>'.repeat(count)}
    <script type="module">import mermaid from "./node_modules/mermaid/dist/mermaid.esm.min.mjs";
    mermaid.initialize({ startOnLoad: false }); await mermaid.run({ postRenderCallback: start })</script>`,
  "asciinema-player": (count) => `<link rel="stylesheet" href="${ASCIINEMA}.css">${"<div></div>".repeat(count)}
    <script src="${ASCIINEMA}.min.js"></script><script>document.querySelectorAll("div").forEach((box, index) =>
    AsciinemaPlayer.create("run.cast?" + index, box, { autoPlay: true }).addEventListener("playing", start))</script>`,
};

const traffic = { bytes: 0, requests: 0 };
const server = createServer((request, response) => {
  const file = join(site, new URL(request.url ?? "", "http://localhost").pathname);
  if (!extname(file) || !existsSync(file)) return void response.writeHead(404).end();
  const body = gzipSync(readFileSync(file));
  traffic.bytes += body.length;
  traffic.requests += 1;
  response
    .writeHead(200, { "content-type": TYPES[extname(file)] ?? "text/plain", "content-encoding": "gzip" })
    .end(body);
}).listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
const browser = await chromium.launch(chromiumOptions());

/** @returns {Promise<number>} The milliseconds until the page starts, with a cold cache. */
async function load() {
  Object.assign(traffic, { bytes: 0, requests: 0 });
  const page = await browser.newPage();
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", SLOW_4G);
  await page.goto(`http://127.0.0.1:${port}/index.html`, { waitUntil: "networkidle" });
  const startedAt = await (await page.waitForFunction("window.startedAt")).jsonValue();
  await page.close();
  return Number(startedAt);
}

try {
  const rows = [];
  for (const [name, body] of Object.entries(PAGES)) {
    for (const count of [1, FIGURES.length]) {
      const head = `<!doctype html><meta charset="utf-8"><title>Figures</title><link rel="icon" href="data:,">
        <script>function start() { window.startedAt ??= performance.now() }</script>`;
      writeFileSync(join(site, "index.html"), `${head}<body style="max-width:640px;margin:auto">${body(count)}`);
      const times = [];
      while (times.length < LOADS) times.push(await load());
      const seconds = Number((times.sort((a, b) => a - b)[LOADS >> 1] / 1000).toFixed(2));
      rows.push({ name, count, KiB: Math.round(traffic.bytes / 1024), requests: traffic.requests, seconds });
    }
  }
  console.table(rows);
} finally {
  await browser.close();
  server.close();
  rmSync(site, { recursive: true });
}
