// Opens the app and waits for it.

const INSPECT_AND_DIAGRAM = "node messages";
const returningVisitors = new WeakSet();

/**
 * Opens a route such as `#/play/raft?t=2s`. With `t`, a run opens paused, which is faster and deterministic.
 * Inspect and the message diagram are open, as for a returning user, unless `firstVisit` is set.
 */
export async function openApp(page, route = "", { firstVisit = false } = {}) {
  if (!firstVisit) await presetOpenPanels(page);
  await page.goto(`./${route}`);
  await appStarted(page);
}

/** Makes later navigations start with Inspect and the message diagram open, unless the page has stored another choice. */
export async function presetOpenPanels(page) {
  if (returningVisitors.has(page)) return;
  returningVisitors.add(page);
  await page.addInitScript((panels) => {
    // An empty page has no storage.
    if (location.protocol !== "about:") localStorage["conclave.panels"] ??= panels;
  }, INSPECT_AND_DIAGRAM);
}

/** Waits until the app has replaced the progress bar or the recorded opening. */
export async function appStarted(page) {
  await page.locator("#loading, #opening").first().waitFor({ state: "detached" });
}

/**
 * Waits for `ms` on the page's own timers, and then for two frames. Anything that the page scheduled for sooner has then
 * run, however busy the machine is. Use it only to show that something does not happen.
 */
export function waitInPage(page, ms = 0) {
  return page.evaluate(
    (ms) => new Promise((done) => setTimeout(() => requestAnimationFrame(() => requestAnimationFrame(done)), ms)),
    ms,
  );
}
