// Runs the app in a simulated browser, frame by frame, and posts a recording of its page without the picture.
import { readFile } from "node:fs/promises";
import { setImmediate as nextTask } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { GlobalRegistrator } from "@happy-dom/global-registrator";
import { ACTION_BUTTONS, NODE, PLAY_BUTTON } from "../../src/js/boot/opening/page.js";
import { listChanges, snapshot, toHtml } from "./patches.mjs";
import { SvgCanvas } from "./svg-canvas.mjs";

/* global document, HTMLCanvasElement, KeyboardEvent, Window */

/** @type {{ app: string, device: import("./index.mjs").Device, frames: number, frameMs: number }} */
const { app, device, frames, frameMs } = workerData;
/** A narrow timeline, so that a label that fits here fits on every screen. */
const TIMELINE = { width: 440, height: 44 };
const MEDIA = {
  "max-width": device.layout === "phone",
  "pointer: coarse": device.pointer === "touch",
  "prefers-reduced-motion": device.motion === "still",
};

const timeline = new SvgCanvas(TIMELINE.width, TIMELINE.height);
/** @type {Map<number, FrameRequestCallback>} */
const frameCallbacks = new Map();
let lastFrameId = 0;
let nowMs = 1_000;

function simulateBrowser() {
  const { Response } = globalThis;
  GlobalRegistrator.register({ url: "http://localhost/" });
  Object.defineProperty(Window, Symbol.hasInstance, { value: (/** @type {unknown} */ value) => value === globalThis });
  Object.assign(performance, { now: () => nowMs });
  Object.assign(HTMLCanvasElement.prototype, {
    getContext: () => timeline,
    transferControlToOffscreen() {
      return this;
    },
  });
  Object.assign(globalThis, {
    Response,
    fetch: async (/** @type {string | URL} */ url) =>
      new Response(await readFile(new URL(url, app)), { headers: { "content-type": "application/wasm" } }),
    matchMedia: (/** @type {string} */ query) => ({
      matches: Object.entries(MEDIA).some(([feature, matches]) => matches && query.includes(feature)),
      addEventListener() {},
    }),
    // The timeline's colors stay variables, so that one recording serves both themes.
    getComputedStyle: () => ({ getPropertyValue: (/** @type {string} */ name) => `var(${name})` }),
    requestAnimationFrame: (/** @type {FrameRequestCallback} */ callback) => {
      frameCallbacks.set(++lastFrameId, callback);
      return lastFrameId;
    },
    cancelAnimationFrame: (/** @type {number} */ id) => frameCallbacks.delete(id),
    Path2D: class {
      constructor(/** @type {string} */ data) {
        this.data = data;
      }
    },
    ResizeObserver: class {
      constructor(/** @type {(entries: object[]) => void} */ callback) {
        this.observe = () => queueMicrotask(() => callback([{ contentRect: TIMELINE }]));
      }
    },
  });
}

async function startApp() {
  const page = await readFile(new URL("index.html", app), "utf8");
  const attribute = (/** @type {string} */ prefix) => page.split(`${prefix}="`)[1].split('"')[0];
  document.head.innerHTML = `<meta name="catalogs" content="${attribute('name="catalogs" content')}">`;
  const { default: init } = await import(new URL(attribute("data-module"), app).href);
  await init({ module_or_path: await readFile(new URL(attribute("data-wasm"), app)) });
  while (!document.querySelector(".frame")) await nextTask();
  await nextTask();
}

async function playFrame() {
  const callbacks = [...frameCallbacks.values()];
  frameCallbacks.clear();
  for (const callback of callbacks) callback(nowMs);
  await nextTask();
  nowMs += frameMs;
  return snapshot(/** @type {Element} */ (document.querySelector(".frame")), (element) => {
    if (element.localName === "canvas") return timeline.snapshot();
    if (element.classList.contains("scene")) return { tag: "svg", attributes: { class: "scene" }, children: [] };
  });
}

/** Presses the Play button, and lists its changes. */
async function pressPlayButton() {
  const button = /** @type {HTMLElement} */ (document.querySelector(PLAY_BUTTON));
  const before = snapshot(button);
  button.click();
  await nextTask();
  return listChanges(before, snapshot(button));
}

/** Selects each node with its key, and lists the labels of the action buttons. */
async function listActionLabels() {
  const labels = [];
  for (let node = 1; node <= document.querySelectorAll(NODE).length; node++) {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: String(node), bubbles: true }));
    await nextTask();
    labels.push([...document.querySelectorAll(ACTION_BUTTONS)].map((button) => button.textContent));
  }
  return labels;
}

// The app only logs some of its errors, and would then wait forever.
console.error = (message) => {
  throw new Error(`The app failed while its opening was recorded: ${message}`);
};
simulateBrowser();
await startApp();
// A snapshot has no IDs.
document.querySelector(".skip-link")?.setAttribute("href", "#opening");
let shown = await playFrame();
const html = toHtml(shown);
const patches = [];
for (let frame = 1; frame < frames; frame++) {
  const next = await playFrame();
  for (const change of listChanges(shown, next)) patches.push([frame * frameMs, ...change]);
  shown = next;
}
const playButtonChanges = [await pressPlayButton(), await pressPlayButton()];
parentPort?.postMessage({ html, patches, playButtonChanges, actionLabels: await listActionLabels() });
