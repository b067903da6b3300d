// Moves between routes in the loaded app, and presets browser storage.

/** Shows the route in `url`'s fragment, which is much faster than loading the app again. */
export async function goToRoute(page, url) {
  await page.evaluate((hash) => (location.hash = hash), url.slice(url.indexOf("#")));
}

/** Sets these localStorage items before the app starts, unless the page has already stored a value. */
export function presetStorage(page, items) {
  return page.addInitScript((items) => {
    // An empty page has no storage.
    if (location.protocol === "about:") return;
    for (const [key, value] of Object.entries(items)) localStorage[key] ??= value;
  }, items);
}

export function storedItem(page, key) {
  return page.evaluate((key) => localStorage.getItem(key), key);
}

/**
 * Reloads from inside the page. `page.reload()` reads the URL in the browser's process, where it can be one update behind,
 * and the app restores a session only at the URL that it saved it under.
 */
export async function reload(page) {
  await Promise.all([page.waitForEvent("load"), page.evaluate(() => void setTimeout(() => location.reload()))]);
}

/** Whether the browser asks before it leaves the page. The user stays either way. */
export function asksBeforeLeaving(page) {
  return page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
}
