// Lists the project's files. It needs neither Git nor an npm package, because a downloaded archive has neither.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "..");

/** These files mark another repository, a Python environment, or a Cargo build directory of any name. */
const FOREIGN_MARKERS = [".git", "pyvenv.cfg", "CACHEDIR.TAG", ".rustc_info.json"];

/**
 * @param {string} [root]
 * @returns {string[]} Relative to `root`. Leaves out each `name` and `/path` in .gitignore, but knows no wildcards.
 */
export function projectFiles(root = ROOT) {
  const lines = readFileSync(join(root, ".gitignore"), "utf8").split(/\r?\n/);
  const ignored = new Set([".git", ...lines.map((line) => line.replace(/\/$/, ""))]);
  /** @type {(folder: string) => string[]} */
  const list = (folder) =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = folder + entry.name;
      if (ignored.has(entry.name) || ignored.has(`/${path}`)) return [];
      if (!entry.isDirectory()) return entry.isFile() ? [path] : [];
      return FOREIGN_MARKERS.some((marker) => existsSync(join(root, path, marker))) ? [] : list(`${path}/`);
    });
  return list("").sort();
}

/**
 * @param {string} folder
 * @returns {string[]} The names in it, without hidden files such as Finder's .DS_Store and editors' swap files.
 */
export function visibleNames(folder) {
  return readdirSync(folder).filter((name) => !name.startsWith("."));
}
