// Checks assets/chunks.txt against the split WebAssembly module, so that no chunk can show a message whose catalog is not loaded.
import { catalogNames, messages, SOURCE_LANGUAGE } from "../locales.mjs";
import { chunk } from "./chunk-table.mjs";

/**
 * Where the code computes ids at run time, only their prefix appears in the module.
 *
 * @type {Record<string, string[]>}
 */
const COMPUTED_PREFIXES = { glossary: ["glossary-"], learn: ["predict-ask"], scenarios: ["scenario-"] };
/** Shared drawing code shows these only for a Zab run, whose own chunk has loaded the catalog. */
const LOADED_WITH_ALGORITHM = /^zab-ranking-/;

/**
 * Whether the four bytes at `offset` look like the address of a constant, which is between 1 and 16 MiB. If its first
 * byte is a hyphen, an ordinary word before it would be mistaken for a prefix.
 *
 * @param {Buffer} module
 * @param {number} offset
 */
function isAddress(module, offset) {
  return module[offset + 2] >= 0x10 && module[offset + 3] === 0;
}

/**
 * Message ids are string constants, and the splitter puts each constant in the same piece as the code that uses it.
 *
 * @param {{ users: string[], module: Buffer }[]} pieces Each piece of the module, with the chunks that load it.
 * @returns {string[]} One line for each catalog that a chunk uses but does not load.
 */
export function unloadedCatalogs(pieces) {
  const ids = (/** @type {string} */ name) => [
    ...messages(SOURCE_LANGUAGE, name).keys(),
    ...(COMPUTED_PREFIXES[name] ?? []),
  ];
  const catalogOf = new Map(catalogNames().flatMap((name) => ids(name).map((id) => [id, name])));
  // Longest first, so that an id is not mistaken for a shorter one that it contains.
  const anyId = new RegExp([...catalogOf.keys()].sort((a, b) => b.length - a.length).join("|"), "g");

  /** @type {Map<string, Set<string>>} */
  const problems = new Map();
  for (const { users, module } of pieces) {
    for (const { 0: id, index } of module.toString("latin1").matchAll(anyId)) {
      if (LOADED_WITH_ALGORITHM.test(id)) continue;
      if (id.endsWith("-") && isAddress(module, index + id.length - 1)) continue;
      const name = catalogOf.get(id) ?? "";
      for (const user of users) {
        if (chunk("startup").catalogs.includes(name) || chunk(user).catalogs.includes(name)) continue;
        const problem = `${user} does not load ${name}.ftl`;
        problems.set(problem, (problems.get(problem) ?? new Set()).add(id));
      }
    }
  }
  return [...problems].map(([problem, used]) => `${problem}, but uses ${[...used].join(", ")}`);
}
