// Requests everything that a URL needs while the first module is still downloading. Otherwise the app would ask for
// each chunk only after the one before it had arrived. scripts/build/downloads.mjs lists the files.

/** The fragments of `is_default_route` in src/ui/browser/history.rs. */
const DEFAULT_FRAGMENT = /^(#(\/(play(\/(raft)?)?)?)?)?$/;

/** @returns {"default" | "play" | "embed" | "other"} */
export function currentRoute() {
  const { search, hash } = location;
  if (DEFAULT_FRAGMENT.test(hash)) return search ? "play" : "default";
  if (hash.startsWith("#/play")) return "play";
  return hash.startsWith("#/embed") ? "embed" : "other";
}

export function requestDownloads() {
  // A running app has made its own requests.
  if (document.querySelector("body > .held")) return;
  const list = /** @type {HTMLMetaElement} */ (document.querySelector("meta[name=downloads]"));
  for (const href of JSON.parse(list.content)[currentRoute()]) {
    const type = href.endsWith(".css") ? { as: "style" } : { as: "fetch", crossOrigin: "anonymous" };
    document.head.append(Object.assign(document.createElement("link"), { rel: "preload", href }, type));
  }
}
