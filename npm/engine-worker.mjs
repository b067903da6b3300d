// Runs the web app's WebAssembly module in a worker thread, through the entry point of its web workers
// (src/ui/app/worker_entry.rs). See engine.mjs.
import { readFile } from "node:fs/promises";
import { parentPort, workerData } from "node:worker_threads";

/** The directory of the web app in one language. */
const app = new URL(workerData);
const page = await readFile(new URL("index.html", app), "utf8");
const attribute = (/** @type {string} */ prefix) => page.split(`${prefix}="`)[1].split('"')[0];

Object.assign(globalThis, {
  // A worker's name tells the module where its catalogs are.
  name: attribute('name="catalogs" content'),
  // The module fetches its chunks and catalogs, and Node.js can't fetch files.
  fetch: async (/** @type {string | URL} */ url) =>
    new Response(await readFile(new URL(url, app)), { headers: { "content-type": "application/wasm" } }),
});
const { default: init, work } = await import(new URL(attribute("data-module"), app).href);
await init({ module_or_path: await readFile(new URL(attribute("data-wasm"), app)) });

parentPort?.on("message", async ({ task, port }) => {
  try {
    port.postMessage({ result: await work(task, () => {}) });
  } catch (error) {
    port.postMessage({ error: String(error) });
  }
});
