// Bundles the style sheets by the chunks that load them.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { CHUNKS } from "./chunk-table.mjs";

/**
 * @typedef {object} Bundle
 * @property {string} name The first chunk that loads it.
 * @property {string[]} files
 * @property {string[]} sheets
 * @property {string} css
 */

/**
 * Joins neighboring sheets that the same chunks load, which keeps the order of the cascade.
 *
 * @param {string[]} files In the order of the cascade.
 * @returns {Bundle[]}
 */
export function bundleStyles(files) {
  /** @type {Bundle[]} */
  const bundles = [];
  let previousUsers = "";
  for (const file of files) {
    const sheet = basename(file, ".css");
    const users = CHUNKS.filter(({ styles }) => styles.includes(sheet)).map(({ name }) => name);
    if (users.length === 0) throw new Error(`No chunk in assets/chunks.txt loads ${file}.`);
    if (users.join() !== previousUsers) bundles.push({ name: users[0], files: [], sheets: [], css: "" });
    previousUsers = users.join();
    const bundle = bundles[bundles.length - 1];
    bundle.files.push(file);
    bundle.sheets.push(sheet);
    // Exported images copy single sheets, which they find by this marker (src/ui/features/image_export/style_sheets.rs).
    bundle.css += `/*@${sheet}*/\n${readFileSync(file, "utf8").replace(/\/\*[^]*?\*\/\n?/g, "")}`;
  }
  return bundles;
}
