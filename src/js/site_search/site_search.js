// The entry point of the site search, which src/ui/features/site_search.rs and src/js/pages.js import. scripts/site_search
// builds the index.
import { followControlLink, playUrl } from "./controls.js";
import { Ranker } from "./ranking.js";
import { toResult } from "./results.js";
import { showSuggestions } from "./suggestions.js";

/**
 * @typedef {import("./ranking.js").IndexFile} IndexFile
 * @typedef {object} Answer
 * @property {import("./results.js").Result[]} results
 * @property {boolean} isWeak Whether even the best result covers little of the query.
 * @property {string[]} missing The names in the query that match nothing.
 * @property {string[]} corrected The words that were searched for in place of typos.
 */

/** @type {ReturnType<typeof download> | undefined} */
let loading;

/**
 * @param {IndexFile} file
 * @param {string} [offlineStart] The URL fragment that an offline file opens on, if this is one.
 * @returns {Promise<(query: string) => Answer>}
 */
export async function createSearch(file, offlineStart) {
  const ranker = await Ranker.create(file);
  // An offline file has no static pages, Lab or log analyzer, and has Learn only if it opens there (assets/offline.js).
  const isInFile = (/** @type {string} */ url) =>
    url.startsWith("#/learn") ? Boolean(offlineStart?.startsWith("#/learn")) : /^#\/(play|compare)/.test(url);
  return (query) => {
    const { hits, ...notes } = ranker.rank(query);
    const hasPage = (/** @type {string} */ url) => offlineStart === undefined || isInFile(url);
    return { results: hits.map((hit) => toResult(hit, ranker.analyzer, hasPage(hit.passage.url))), ...notes };
  };
}

/** @returns {Promise<(query: string) => string>} The search, which returns its answer as JSON. */
export async function load() {
  const { search } = await downloadOnce("");
  return (query) => JSON.stringify(search(query));
}

/**
 * @param {HTMLInputElement} field The header's field, which shows results while the user types from now on.
 * @param {string} [root] The URL of the app, if this is a static page.
 */
export async function suggest(field, root = "") {
  const { search, labels } = await downloadOnce(root);
  if (field.isConnected) showSuggestions(field, search, labels, root);
}

/** @param {string} root */
function downloadOnce(root) {
  loading ??= download(root).catch((error) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

/** @param {string} root */
async function download(root) {
  const response = await fetch(`${root}search-index.json`);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  /** @type {IndexFile} */
  const file = await response.json();
  const offlineStart = document.querySelector("meta[name=offline-start]")?.getAttribute("content") ?? undefined;
  const searchIndex = await createSearch(file, offlineStart);
  const search = (/** @type {string} */ query) => {
    const answer = searchIndex(query);
    for (const result of answer.results) if (result.control) result.url = playUrl();
    return answer;
  };
  document.addEventListener("click", followControlLink);
  return { search, labels: file.labels };
}
