// Measures what a first visit downloads, with gzip. tests/browser/startup.spec.mjs enforces the ceilings.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

/**
 * The files that the default URL loads without any interaction, apart from the opening.
 *
 * @param {string} dist
 * @returns {string[]}
 */
export function visitFiles(dist) {
  const page = readFileSync(join(dist, "index.html"), "utf8");
  const tags = page.split("<").filter((tag) => /^(script|link(?! rel="(later|alternate)"))/.test(tag));
  const named = tags.flatMap((tag) => [...tag.matchAll(/ (?:href|src|data-module)="([^"]+)"/g)].map(([, url]) => url));
  const downloads = JSON.parse(page.match(/<meta name="downloads" content='([^']+)'/)?.[1] ?? "");
  return [...new Set(["index.html", ...named, ...downloads.default].map((url) => url.replace(/^\.\//, "")))];
}

/**
 * The sizes of a visit with no interaction, and of the largest opening that it can play, in KiB.
 *
 * @param {string} dist
 */
export function measureDownloads(dist) {
  const size = (/** @type {string} */ file) => gzipSync(readFileSync(join(dist, file))).length / 1024;
  const folder = join("opening", readdirSync(join(dist, "opening"))[0]);
  const files = readdirSync(join(dist, folder));
  const largest = (/** @type {RegExp} */ name) =>
    Math.max(...files.filter((file) => name.test(file)).map((file) => size(join(folder, file))));
  const visitKiB = visitFiles(dist).reduce((sum, file) => sum + size(file), 0);
  return { visitKiB, openingKiB: largest(/\d/) + largest(/^\D+$/) };
}

/** @param {string} dist */
export function printSizes(dist) {
  const { visitKiB, openingKiB } = measureDownloads(dist);
  console.log(`A visit with no interaction: ${Math.ceil(visitKiB)} KiB with gzip`);
  console.log(`Its recorded opening: at most ${Math.ceil(openingKiB)} KiB more`);
}
