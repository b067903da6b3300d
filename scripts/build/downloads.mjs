// Lists the files that each kind of URL needs before its page can open. src/js/boot/downloads.js requests them.
import { chunk } from "./chunk-table.mjs";

/** The chunks that src/ui/app/routes.rs waits for. */
const CHUNKS_BY_ROUTE = {
  default: ["startup", "controls"],
  play: ["startup", "address", "answers", "controls"],
  embed: ["startup", "address", "embed"],
  other: ["startup", "address"],
};
const LATER_STYLES = /<link rel="later" href="([^"]+)" data-styles="([^"]+)"/g;

/**
 * @param {string} page The HTML of the app.
 * @param {string} catalogs The URL of the catalogs' folder.
 * @param {(chunk: string) => string[]} modulesOf The URLs of a chunk's code.
 * @returns {Record<string, string[]>} The URLs for each route.
 */
export function listDownloads(page, catalogs, modulesOf) {
  const bundles = [...page.matchAll(LATER_STYLES)].map(([, url, sheets]) => ({ url, sheets: sheets.split(" ") }));
  const urlsOf = (/** @type {string} */ name) => [
    ...modulesOf(name),
    ...chunk(name).catalogs.map((catalog) => `${catalogs}/${catalog}.txt`),
    ...bundles.filter(({ sheets }) => chunk(name).styles.some((sheet) => sheets.includes(sheet))).map(({ url }) => url),
  ];
  const routes = Object.entries(CHUNKS_BY_ROUTE);
  return Object.fromEntries(routes.map(([route, chunks]) => [route, [...new Set(chunks.flatMap(urlsOf))]]));
}
