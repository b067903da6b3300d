// The hashes in file names. A name must change whenever its content does, or a cache could mix files of two builds.
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** @typedef {Record<string, string | Uint8Array>} Files The content of each file, by name. */

/** Stands for the program's name in its script, which can't contain its own hash. */
export const PROGRAM_PLACEHOLDER = "conclave-PROGRAM_HASH";

/** @param {string | Uint8Array} content */
export function digest(content) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}

/** @param {Files} files */
export function digestFiles(files) {
  const names = Object.keys(files).sort();
  return digest(JSON.stringify(names.map((name) => [name, digest(files[name])])));
}

/**
 * @param {string} site
 * @param {string} parent Relative to `site`.
 * @param {Files} files
 * @returns {string} The folder PARENT/HASH, into which the files were written.
 */
export function writeHashedFolder(site, parent, files) {
  const folder = `${parent}/${digestFiles(files)}`;
  mkdirSync(join(site, folder), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(site, folder, name), content);
  return folder;
}

/**
 * @param {Files} files The program's files, or everything that determines them.
 * @returns {string} The stem of their names. They only work together, so they share one hash.
 */
export function programName(files) {
  return `conclave-${digestFiles(files)}`;
}

/**
 * @param {string} folder
 * @param {Files} files By the part of the name that follows the stem, such as `_bg.wasm`.
 */
export function writeProgram(folder, files) {
  const name = programName(files);
  for (const [suffix, content] of Object.entries(files)) {
    const named = typeof content === "string" ? content.replaceAll(PROGRAM_PLACEHOLDER, name) : content;
    writeFileSync(join(folder, name + suffix), named);
  }
}
