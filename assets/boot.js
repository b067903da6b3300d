// Starts the simulator, or says why it cannot. A file of its own, so that the page needs no inline script.
// Trunk.toml writes the two addresses, relative to the page, into the script tag.
(() => {
  const { module, wasm } = document.currentScript.dataset;
  const page = document.baseURI;

  async function start() {
    if (typeof WebAssembly !== "object") throw new Error("WebAssembly is missing");
    // A script runs after the style sheets before it have loaded or failed.
    if (!getComputedStyle(document.documentElement).getPropertyValue("--header-height")) throw new Error("the styles could not be loaded");
    const { default: init } = await import(new URL(module, page));
    await init({ module_or_path: new URL(wasm, page) });
  }

  function why(error) {
    if (typeof WebAssembly !== "object" || error instanceof WebAssembly.CompileError) {
      return "{{page-wasm-blocked}}";
    }
    if (error instanceof WebAssembly.RuntimeError) return "{{page-start-crashed}}";
    return "{{page-download-failed}}";
  }

  function offerRetry() {
    const button = Object.assign(document.createElement("button"), { className: "btn primary", textContent: "{{page-retry}}" });
    button.addEventListener("click", () => location.reload());
    document.getElementById("still-status").after(button);
  }

  function fail(error) {
    document.getElementById("still-status").textContent = why(error);
    if (why(error) === "{{page-download-failed}}") offerRetry();
    console.error(error);
  }

  // The custom element learns from this that the server sends the page as HTML.
  if (/[?&]host=element\b/.test(location.hash)) parent.postMessage({ conclave: 1, event: "booting" }, "*");
  addEventListener("conclave-load-failed", () => fail(new Error("the text catalogs could not be loaded")));
  start().catch(fail);
})();
