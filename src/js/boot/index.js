// Starts the simulator, or says why it can't. This is a file of its own, so that the page needs no inline script.
import { currentRoute, removeTrackingQuery, requestDownloads } from "./downloads.js";
import { showFailure, showProgress, trackProgress } from "./loading.js";
import { playOpening } from "./opening/index.js";

/** The build writes both URLs into the script tag, relative to the page. */
const { module = "", wasm = "" } = /** @type {HTMLElement} */ (document.currentScript).dataset;

async function start() {
  if (typeof WebAssembly !== "object") throw new Error("WebAssembly is missing");
  const [{ default: init }, response] = await Promise.all([
    import(new URL(module, document.baseURI).href),
    fetch(wasm).then(trackProgress),
  ]);
  await init({ module_or_path: response });
}

/** @param {unknown} error */
function fail(error) {
  if (typeof WebAssembly !== "object" || error instanceof WebAssembly.CompileError) {
    showFailure("{{page-wasm-blocked}}");
  } else if (error instanceof WebAssembly.RuntimeError) {
    showFailure("{{page-start-crashed}}");
  } else {
    showFailure("{{page-download-failed}}", { offersRetry: true });
  }
  console.error(error);
}

// The custom element learns from this that the server sends the page as HTML.
if (/[?&]host=element\b/.test(location.hash)) parent.postMessage({ conclave: 1, event: "booting" }, "*");
addEventListener("conclave-load-failed", () => fail(new Error("the text catalogs could not be loaded")));

removeTrackingQuery();

// A script runs after the style sheets before it have loaded or failed.
if (getComputedStyle(document.documentElement).getPropertyValue("--header-height")) {
  const opening = currentRoute() === "default" ? playOpening() : Promise.resolve(false);
  start().catch(fail);
  // The other downloads would share the connection with the opening's, and none is needed before the module.
  opening.then((isPlaying) => {
    if (!isPlaying) showProgress();
    requestDownloads();
  });
} else {
  fail(new Error("the styles could not be loaded"));
}
