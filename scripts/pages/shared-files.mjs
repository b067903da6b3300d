// Writes the style sheet, script and icon that all static pages share.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync, transformSync } from "esbuild";
import { writeHashed } from "../build/page.mjs";

/**
 * @typedef {{ name: string, text: string }} SharedFile `name` is relative to an edition's folder.
 * @typedef {{ styles: SharedFile, script: SharedFile, icon: SharedFile }} SharedFiles
 */

const ROOT = join(import.meta.dirname, "../..");
const APP_SHEETS = ["tokens", "base", "controls", "header", "menus", "search_suggestions"];
const SHEETS = [...APP_SHEETS, "article", "article-figures", "article-reference", "article-media", "trade_offs"];
const DARK_THEME = /:root\[data-theme="dark"\](\{[^}]*\})/;
/** Paper is always light. Without JavaScript there is no `data-theme`, and the system's setting applies. */
const DARK_ON_SCREEN = "@media screen{$&}@media screen and (prefers-color-scheme:dark){:root:not([data-theme])$1}";

const read = (/** @type {string} */ path) => readFileSync(join(ROOT, path), "utf8");

/**
 * @param {string} folder
 * @returns {SharedFiles}
 */
export function writeSharedFiles(folder) {
  const write = (/** @type {string} */ name, /** @type {string} */ text) => ({
    name: writeHashed(folder, name, text).slice("./".length),
    text,
  });
  const css = SHEETS.map((name) => read(`style/${name}.css`)).join("\n");
  const entryPoints = [join(ROOT, "src/js/pages.js")];
  const [script] = buildSync({ entryPoints, bundle: true, minify: true, write: false }).outputFiles;
  return {
    styles: write(
      "pages.css",
      transformSync(css.replace(DARK_THEME, DARK_ON_SCREEN), { loader: "css", minify: true }).code,
    ),
    script: write("pages.js", script.text),
    icon: write("favicon.svg", read("assets/favicon.svg")),
  };
}
