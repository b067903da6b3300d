// Watches the sources of the site, and knows which build steps each of them affects.
import { once } from "node:events";
import { relative, sep } from "node:path";
import { watch } from "chokidar";

/**
 * @typedef {"program" | "modules" | "app" | "pages"} Step The WebAssembly module, the bundled JavaScript libraries,
 *   the app's other files, and the static pages with the search index.
 */

const SOURCE = /^(src|crates|locales|style|assets|guide|docs|npm|scripts)(\/|$)|^(index\.html|Cargo\.\w+)$/;

/** @type {[pattern: RegExp, steps: Step[]][]} The first match applies. */
const STEPS_BY_PATH = [
  // Editors' swap, backup and temporary files.
  [/(^|\/)(\.[^/]*|[^/]*~|[^/]*\.(tmp|bak|orig)|[^/.]+)$/, []],
  [/^(crates\/[^/]+\/tests|crates\/test-support|src\/cli|scripts\/testing)\//, []],
  [/^crates\/custom\/src\/prelude\.js$|^(assets|scripts)\/custom\//, ["modules"]],
  [/^(assets|src\/js)\/site_search\//, ["modules", "pages"]],
  [/^src\/js\//, ["app", "pages"]],
  [/^scripts\/\.wasm-tool\/(src|Cargo)/, ["program", "modules"]],
  [/^(src|crates)\/|^Cargo\.(toml|lock)$/, ["program"]],
  // These are also compiled into the program. The app shows the change without waiting for that.
  [/^(style\/(tokens|stage)\.css|assets\/chunks\.txt)$/, ["app", "pages", "program"]],
  [/^(guide|npm|scripts\/(pages|site_search))\/|^style\/article/, ["pages"]],
  [/^docs\/(?!protocols\/)|^scripts\/\.wasm-tool\//, []],
  [/./, ["app", "pages"]],
];

/**
 * @param {string} path Relative to the checkout.
 * @returns {Step[]}
 */
export function affectedSteps(path) {
  return STEPS_BY_PATH.find(([pattern]) => pattern.test(path))?.[1] ?? [];
}

/**
 * Node's own recursive `watch` loses a file once an editor has saved it by renaming another file over it.
 *
 * @param {(path: string) => void} onEdit Gets each added, changed or removed file, relative to `root`.
 * @param {string} [root]
 */
export async function watchSources(onEdit, root = process.cwd()) {
  const toPath = (/** @type {string} */ file) => relative(root, file).replaceAll(sep, "/");
  const ignored = (/** @type {string} */ file) => toPath(file) !== "" && !SOURCE.test(toPath(file));
  const watcher = watch(root, { ignored, ignoreInitial: true });
  watcher.on("all", (event, file) => event.endsWith("Dir") || onEdit(toPath(file)));
  await once(watcher, "ready");
  watcher.on("error", (error) => console.error(`Can't watch for edits: ${error}`));
  return watcher;
}
