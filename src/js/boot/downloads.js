// Requests everything that a URL needs while the first module is still downloading. Otherwise the app would ask for
// each chunk only after the one before it had arrived. scripts/build/downloads.mjs lists the files.

/** The fragments of `is_default_route` in src/ui/browser/history.rs. */
const DEFAULT_FRAGMENT = /^(#(\/(play(\/(raft)?)?)?)?)?$/;

/** What other sites add to their links. */
const TRACKING_PARAMETER = /^(utm_\w+|ref|fbclid|gclid)=/;

/** Removes a query that only says where the visitor came from, so that such a visit gets the default run's opening. */
export function removeTrackingQuery() {
  const { pathname, search, hash } = location;
  const parameters = search.slice(1).split("&");
  if (parameters.every((it) => TRACKING_PARAMETER.test(it))) history.replaceState(history.state, "", pathname + hash);
}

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
