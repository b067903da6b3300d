// Adds each language's search index to a built site, whose engine fills in the names and numbers in the lessons.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { languages } from "../locales.mjs";
import { CachedEngine } from "../pages/cached-engine.mjs";
import { Edition } from "../pages/edition.mjs";
import { buildSearchIndex } from "./index.mjs";

/** @param {string} site A folder that `completeSite` has completed. */
export async function writeSearchIndexes(site) {
  await Promise.all(languages().map((language) => writeIndex(new Edition(site, language))));
}

/** @param {Edition} edition */
async function writeIndex(edition) {
  const engine = new CachedEngine(edition, "search");
  try {
    const index = await buildSearchIndex(edition.language, (walkthrough, name) => engine.play(walkthrough, name));
    writeFileSync(join(edition.folder, "search-index.json"), JSON.stringify(index));
  } finally {
    await engine.close();
  }
}
