// Turns the compiled module into the program's files: the main module, its script, and the chunks.
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build } from "esbuild";
import { minify } from "terser";
import { unloadedCatalogs } from "./chunk-catalogs.mjs";
import { chunk } from "./chunk-table.mjs";
import { PROGRAM_PLACEHOLDER } from "./digest.mjs";
import { runTool } from "./module-tool.mjs";
import { optimize, removeExports, renameImports, restructure } from "./optimize.mjs";
import { EMBED_PACKS, fileOf } from "./packs.mjs";

/** @import { Files } from "./digest.mjs" */

const WORK = resolve("target/split");
/** Binaryen is slow, so it runs only on what Play pages and embeds load without any interaction. */
const OPTIMIZED_PACKS = ["base", ...EMBED_PACKS];
/** wasm-bindgen ends the names of its imports with a hash. Hashes don't compress, so these names are shortened. */
const HASHED_IMPORT = /^__wb\w+_[0-9a-f]{16}$/;
/** Leptos exports streams for server functions, which this app doesn't have. */
const STREAM_EXPORT = /^(__wbg_)?intounderlying/;

/**
 * @param {string} compiled The compiler's output.
 * @returns {Promise<{ files: Files, filesByChunk: Record<string, string[]> }>} The files for `writeProgram`, and
 *   those that each chunk loads, without stem or extension.
 */
export async function splitProgram(compiled) {
  rmSync(WORK, { recursive: true, force: true });
  mkdirSync(WORK, { recursive: true });
  runTool("split", compiled, WORK);
  runTool("bind", join(WORK, "main.wasm"), WORK, "main");

  const pieces = readPieces();
  const filesByChunk = listChunkFiles(pieces);
  const { code, shortNames } = await bundleScript(filesByChunk);
  const main = optimize(readFileSync(join(WORK, "main_bg.wasm")), (module) => {
    renameImports(module, (_, name) => shortNames[`$${name}`] ?? name);
    removeExports(module, (name) => STREAM_EXPORT.test(name));
    restructure(module);
  });

  const modules = pieces.map(({ users, path }) => ({ users, module: readFileSync(path) }));
  const problems = unloadedCatalogs([{ users: ["startup"], module: Buffer.from(main) }, ...modules]);
  if (problems.length > 0) throw new Error(`assets/chunks.txt is out of date:\n${problems.join("\n")}`);
  return { files: { ".js": code, "_bg.wasm": main, ...mergePieces(pieces) }, filesByChunk };
}

/** @returns {Record<string, string[]>} The ids of each chunk's pieces. */
function readChunkGraph() {
  return JSON.parse(readFileSync(join(WORK, "chunks.json"), "utf8"));
}

function readPieces() {
  /** @type {Map<string, string[]>} */
  const usersByPiece = new Map();
  for (const [name, ids] of Object.entries(readChunkGraph())) {
    for (const id of ids) usersByPiece.set(id, [...(usersByPiece.get(id) ?? []), name]);
  }
  return [...usersByPiece].map(([id, users]) => {
    const path = join(WORK, `${id}.wasm`);
    return { id, users, path, bytes: statSync(path).size };
  });
}

/**
 * @param {ReturnType<typeof readPieces>} pieces
 * @returns {Files}
 */
function mergePieces(pieces) {
  /** @type {Files} */
  const files = {};
  const output = join(WORK, "merged.wasm");
  for (const file of new Set(pieces.map(fileOf))) {
    const contents = pieces.filter((piece) => fileOf(piece) === file);
    const isOptimized = contents.some(({ users }) => users.some((user) => OPTIMIZED_PACKS.includes(chunk(user).pack)));
    // The optimizer sorts the functions by name, and then drops the names.
    runTool("merge", ...(isOptimized ? ["--names"] : []), output, ...contents.map(({ path }) => path));
    files[`-${file}.wasm`] = isOptimized ? optimize(readFileSync(output)) : readFileSync(output);
  }
  return files;
}

/**
 * @param {ReturnType<typeof readPieces>} pieces
 * @returns {Record<string, string[]>}
 */
function listChunkFiles(pieces) {
  const filesOf = (/** @type {string} */ name) => pieces.filter(({ users }) => users.includes(name)).map(fileOf);
  return Object.fromEntries(Object.keys(readChunkGraph()).map((name) => [name, [...new Set(filesOf(name))]]));
}

/**
 * Bundles wasm-bindgen's script with the chunk loader, which replaces the splitter's own.
 *
 * @param {Record<string, string[]>} filesByChunk
 */
async function bundleScript(filesByChunk) {
  const loader = [
    `import { createLoader } from ${JSON.stringify(join(import.meta.dirname, "chunk-loader.mjs"))};`,
    `import { initSync } from "./main.js";`,
    `const loader = createLoader(initSync, "${PROGRAM_PLACEHOLDER}");`,
    ...Object.entries(filesByChunk).map(
      ([name, files]) => `export const __wasm_split_load_${name} = loader(${JSON.stringify(files)});`,
    ),
  ];
  writeFileSync(join(WORK, "chunk-loader.js"), loader.join("\n"));
  const { outputFiles } = await build({
    stdin: { contents: `export { default, work } from "./main.js";`, resolveDir: WORK },
    bundle: true,
    format: "esm",
    write: false,
    // wasm-bindgen lists the loader once for each function that it imports from it.
    logOverride: { "duplicate-object-key": "silent" },
  });
  /** @type {{ props?: { props: Record<string, string> } }} */
  const nameCache = {};
  const { code = "" } = await minify(outputFiles[0].text, {
    module: true,
    nameCache,
    // The offline page calls `__wbg_init` by name (assets/offline.js).
    mangle: { reserved: ["__wbg_init"], properties: { regex: HASHED_IMPORT } },
  });
  // Terser prefixes the keys of its cache with a dollar sign.
  return { code, shortNames: nameCache.props?.props ?? {} };
}
