// The progress bar and the status that index.html shows until the app removes them. Over the opening, they are a notice.

export const loading = /** @type {HTMLElement} */ (document.getElementById("loading"));
const status = /** @type {HTMLElement} */ (document.getElementById("loading-status"));
const bar = /** @type {HTMLProgressElement} */ (loading.querySelector("progress"));

export const hasFailed = () => !bar.isConnected && loading.isConnected;

/** @param {string} [text] Replaces the status, unless that reports a failure. */
export function showProgress(text) {
  loading.hidden = false;
  if (text && !hasFailed()) status.textContent = text;
}

/**
 * @param {string} text
 * @param {{ offersRetry?: boolean }} [options]
 */
export function showFailure(text, { offersRetry = false } = {}) {
  showProgress(text);
  bar.remove();
  if (!offersRetry) return;
  const button = document.createElement("button");
  button.className = "btn primary";
  button.textContent = "{{page-retry}}";
  button.addEventListener("click", () => {
    // The page stays on screen until the server has answered.
    button.remove();
    status.textContent = "{{page-loading}}";
    location.reload();
  });
  status.after(button);
}

/**
 * Fills the bar as the module arrives. Only the release build gives its size.
 *
 * @param {Response} response
 */
export function trackProgress(response) {
  if (!bar.hasAttribute("max")) return response;
  const counter = new WritableStream({ write: (bytes) => void (bar.value += bytes.length) });
  // The module's own reader reports a failed download.
  response
    .clone()
    .body?.pipeTo(counter)
    .catch(() => {});
  return response;
}
