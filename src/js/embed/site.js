// Finds the web app, which a page may lack if its figures are recorded.

// A module has no currentScript, but a stack trace names this file in both modules and classic scripts.
const scriptUrl =
  /** @type {HTMLScriptElement | null} */ (document.currentScript)?.src ||
  new Error().stack?.match(/https?:\/\/\S+/)?.[0];
export const SCRIPT_DIRECTORY = new URL(".", scriptUrl ?? location.href);
/** `conclave copy` sets this in a script that it copies without the web app. */
const IS_SCRIPT_ONLY = "conclaveScriptOnly" in globalThis;

/**
 * @param {HTMLElement} element
 * @returns {string | undefined} The URL that the page gives for the web app.
 */
export function namedSite(element) {
  const meta = document.querySelector("meta[name=conclave-site]");
  return element.getAttribute("site") || meta?.getAttribute("content") || undefined;
}

/**
 * @param {HTMLElement} element
 * @returns {URL} The web app's directory.
 */
export function siteUrl(element) {
  const site = namedSite(element);
  return site ? new URL(site.replace(/\/?$/, "/"), document.baseURI) : SCRIPT_DIRECTORY;
}

/**
 * Whether the web app is known not to be at this URL.
 *
 * @param {URL} url
 */
export function lacksApp(url) {
  return IS_SCRIPT_ONLY && new URL(".", url).href === SCRIPT_DIRECTORY.href;
}

/**
 * The link from a recorded figure to the simulator, which is based on the one in its fallback content.
 *
 * @param {HTMLElement} element
 * @param {string} fragment Selects another run than the element's own, unless it is empty.
 */
export function simulatorLink(element, fragment) {
  const anchor = element.querySelector(".conclave-link a");
  const href = anchor?.getAttribute("href");
  // Code blocks link to this directory by default.
  if (!href || (IS_SCRIPT_ONLY && /^\/?conclave\//.test(href))) return;
  const url = Object.assign(document.createElement("a"), { href });
  if (!/^https?:$/.test(url.protocol) || lacksApp(new URL(url.href))) return;
  if (fragment) url.hash = fragment.slice(fragment.indexOf("#"));
  return { href: url.href, text: anchor?.textContent ?? "" };
}
