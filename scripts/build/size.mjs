// Measures what a first visit downloads, with gzip. tests/browser/startup.spec.mjs enforces the ceiling.
import { readFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { chunk } from "./chunk-table.mjs";

/** The release build lists each chunk's files here. */
export const CHUNK_FILES = join(import.meta.dirname, "../../target/chunk-files.json");

/** The chunks that the default page loads without any interaction. */
const VISIT_CHUNKS = ["controls"];

/**
 * The files that load before a cluster runs: index.html, what it names, and the font for basic Latin text.
 *
 * @param {string} dist
 * @returns {string[]}
 */
export function firstLoad(dist) {
  const tags = readFileSync(join(dist, "index.html"), "utf8").split("<");
  const loaded = tags.filter((tag) => !/^link rel="(later|alternate)"/.test(tag));
  const files = loaded.flatMap((tag) => [...tag.matchAll(/ (?:href|src)="(?:\.\/)?([^"]+)"/g)].map(([, file]) => file));
  return [...new Set(["index.html", ...files])];
}

/**
 * The files that the default page loads while the cluster runs.
 *
 * @param {string} dist
 * @returns {string[]}
 */
export function nextLoad(dist) {
  const first = firstLoad(dist);
  const program = basename(first.find((file) => extname(file) === ".wasm") ?? "", "_bg.wasm");
  const catalogs = first.find((file) => file.startsWith("catalogs/")) ?? "";
  const tags = readFileSync(join(dist, "index.html"), "utf8");
  const bundles = [...tags.matchAll(/<link rel="later" href="\.\/([^"]+)" data-styles="([^"]+)"/g)];
  /** @type {Record<string, string[]>} */
  const filesByChunk = JSON.parse(readFileSync(CHUNK_FILES, "utf8"));
  const files = VISIT_CHUNKS.map(chunk).flatMap((row) => [
    ...filesByChunk[row.name].map((file) => `${program}-${file}.wasm`),
    ...row.catalogs.map((name) => join(catalogs, `../${name}.txt`)),
    ...bundles.filter(([, , sheets]) => row.styles.some((name) => sheets.split(" ").includes(name))).map(([, f]) => f),
  ]);
  return [...new Set(files)];
}

/**
 * The sizes of the first load and of a whole visit with no interaction, in KiB.
 *
 * @param {string} dist
 */
export function measureDownloads(dist) {
  const size = (/** @type {string[]} */ files) =>
    files.reduce((sum, file) => sum + gzipSync(readFileSync(join(dist, file))).length, 0) / 1024;
  const firstLoadKiB = size(firstLoad(dist));
  return { firstLoadKiB, visitKiB: firstLoadKiB + size(nextLoad(dist)) };
}

/** @param {string} dist */
export function printSizes(dist) {
  const { firstLoadKiB, visitKiB } = measureDownloads(dist);
  console.log(`First load, until a cluster is running: ${Math.ceil(firstLoadKiB)} KiB with gzip`);
  console.log(`A visit with no interaction: ${Math.ceil(visitKiB)} KiB with gzip`);
}
