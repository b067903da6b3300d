// Finds the player's page on the site, and decides when a player may start to download it.
import { SCRIPT_DIRECTORY, lacksApp, namedSite, siteUrl } from "./site.js";

/** The next player stops waiting for the previous one after this time. */
const MAX_WAIT_MS = 15_000;
/** The first message from the player's page can arrive this long after its frame's `load` event. */
const BOOT_MESSAGE_DELAY_MS = 500;

/**
 * The results of `probe`, by directory.
 *
 * @type {Map<string, Promise<string>>}
 */
const pages = new Map();
/** @type {Promise<unknown>} */
let lastInLine = Promise.resolve();

/**
 * Browsers download a file again for each frame that asks for it before it is in their cache. Players
 * therefore start one at a time, which also keeps the page responsive.
 *
 * @param {Promise<unknown>} started Resolves when the caller's player has started or failed.
 */
export function waitForTurn(started) {
  const turn = lastInLine;
  lastInLine = turn.then(() => Promise.race([started, new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))]));
  return turn;
}

/**
 * @param {HTMLElement} element
 * @param {HTMLIFrameElement} frame
 * @param {() => void} retry Is called if the server redirects the frame out of the site's directory, or sends plain text.
 * @param {(message: string) => void} fail Is called if the frame shows something other than the web app.
 * @returns {Promise<string>} The URL of the player's page.
 */
export async function playerPage(element, frame, retry, fail) {
  const [site, base] = [namedSite(element), siteUrl(element)];
  if (lacksApp(base)) throw new Error("{{page-embed-script-only}}");
  frame.addEventListener("load", () => {
    const page = frame.contentDocument;
    if (!page?.URL.startsWith(base.href) || page.querySelector("[data-wasm]")) return;
    fail("{{page-embed-no-app}}".replace("{site}", () => base.href));
  });
  if (base.href !== SCRIPT_DIRECTORY.href && !/^https?:$/.test(base.protocol)) {
    throw new Error("{{page-embed-invalid-site}}".replace("{site}", () => String(site)));
  }
  if (base.origin !== location.origin && base.href === SCRIPT_DIRECTORY.href && !pages.has(base.href)) {
    // On an ordinary server, the probe would log a CORS error, so try the frame first.
    unlessBooted(frame, async () => (await probeOnce(base)).startsWith("blob:") && retry());
    return `${base}index.html`;
  }
  if (site || base.origin !== location.origin || pages.has(base.href)) return probeOnce(base);
  // A strict Content Security Policy forbids fetch, so use it only after a redirect has happened.
  frame.addEventListener("load", () => {
    const url = frame.contentDocument?.URL ?? "";
    if (!url.startsWith("http") || url.startsWith(base.href)) return;
    probeOnce(base);
    retry();
  });
  return `${base}index.html`;
}

/**
 * @param {HTMLIFrameElement} frame
 * @param {() => void} recover Is called if the frame loads a page whose script doesn't run.
 */
function unlessBooted(frame, recover) {
  const waiting = new AbortController();
  const { signal } = waiting;
  addEventListener("message", ({ source }) => source === frame.contentWindow && waiting.abort(), { signal });
  const check = () => {
    if (!signal.aborted && frame.isConnected) recover();
    waiting.abort();
  };
  frame.addEventListener("load", () => frame.src && setTimeout(check, BOOT_MESSAGE_DELAY_MS), { signal });
}

/** @param {URL} base */
function probeOnce(base) {
  const page = pages.get(base.href) ?? probe(base);
  pages.set(base.href, page);
  return page;
}

/**
 * Package CDNs serve HTML as plain text, and some servers redirect index.html out of its directory. If no URL works
 * in a frame, the page is assembled here. It then runs as part of the host page, so only this script's own directory
 * is trusted with that.
 *
 * @param {URL} base
 * @returns {Promise<string>}
 */
async function probe(base) {
  const index = `${base}index.html`;
  const isTrusted = base.href === SCRIPT_DIRECTORY.href;
  try {
    if (base.origin === location.origin) {
      if ((await fetch(index, { redirect: "manual" })).type !== "opaqueredirect") return index;
      const response = await fetch(base);
      return isTrusted && `${response.url}/` === base.href ? await assemble(response, base) : base.href;
    }
    if (!isTrusted) return index;
    const response = await fetch(index);
    const isPlainText = response.ok && !response.headers.get("content-type")?.includes("html");
    return isPlainText ? await assemble(response, base) : index;
  } catch {
    return index;
  }
}

/**
 * @param {Response} response The player's page.
 * @param {URL} base
 */
async function assemble(response, base) {
  const urls = / (href|src|data-module|data-wasm|content(?=="cat))="(?!data:)([^"#]+)"/g;
  const page = (await response.text())
    .replace(urls, (_, name, file) => ` ${name}="${new URL(file, base)}"`)
    .replaceAll("'self'", base.origin);
  return URL.createObjectURL(new Blob([page], { type: "text/html" }));
}
