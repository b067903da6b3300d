// Builds the optimized web app into dist/, unless it is up to date, and prints its size: make build
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { minify } from "terser";
import { dependencyFolders } from "../cargo.mjs";
import { writeOpening } from "../opening/index.mjs";
import { pageOptions, writeStaticPages } from "../pages/index.mjs";
import { projectFiles } from "../project-files.mjs";
import { completeSite } from "../site.mjs";
import { writeSearchIndexes } from "../site_search/write.mjs";
import { digestFiles, programName, writeProgram } from "./digest.mjs";
import { compileTool, enableSplitting } from "./module-tool.mjs";
import { writePage } from "./page.mjs";
import { printSizes } from "./size.mjs";
import { WEB_TARGET, compileWebApp } from "./web-app.mjs";

const DIST = "dist";
/** Holds the inputs of the last finished build. */
const STAMP = "target/built";
const SOURCES = [
  /^(src|crates\/[^/]+\/(?!tests)\w+|\.cargo|locales|style|assets|guide|npm|docs\/protocols|scripts)\//,
  /(^|\/)Cargo\.(toml|lock)$|^(index\.html|package-lock\.json)$/,
];

/** @returns {string} The build's options, and a hash of its sources. */
function describeInputs() {
  const sources = projectFiles().filter((file) => SOURCES.some((pattern) => pattern.test(file)));
  return JSON.stringify({
    pages: pageOptions(),
    flags: Object.entries(process.env).filter(([name]) => name.endsWith("RUSTFLAGS")),
    sources: digestFiles(Object.fromEntries(sources.map((file) => [file, readFileSync(file)]))),
  });
}

/** @param {string} inputs */
function isUpToDate(inputs) {
  return [join(DIST, "index.html"), STAMP].every(existsSync) && readFileSync(STAMP, "utf8") === inputs;
}

/** @returns {Promise<string>} The path of the WebAssembly module. */
async function compile() {
  enableSplitting();
  // Panic messages name a dependency's files without the builder's home directory.
  const rustFlags = dependencyFolders(WEB_TARGET).map((folder) => `--remap-path-prefix=${folder}/=`);
  // The app's last crate compiles on one core, so the tool is compiled meanwhile.
  const [app] = await Promise.all([compileWebApp({ profile: "page", feature: "split", rustFlags }), compileTool()]);
  return app.executable;
}

/** @param {string} inputs */
async function build(inputs) {
  console.log("\n> Building the release with link-time optimization. This takes several minutes.");
  rmSync(STAMP, { force: true });
  const compiled = await compile();
  // Binaryen takes seconds to load.
  const { splitProgram } = await import("./program.mjs");
  const { files, filesByChunk } = await splitProgram(compiled);
  const program = programName(files);
  writePage(DIST, program, files["_bg.wasm"].length);
  writeProgram(DIST, files);
  const { code = "" } = await minify(readFileSync(join(DIST, "rescue.js"), "utf8"));
  writeFileSync(join(DIST, "rescue.js"), code);
  const toUrl = (/** @type {string} */ file) => `./${program}-${file}.wasm`;
  const chunkUrls = Object.fromEntries(Object.entries(filesByChunk).map(([name, names]) => [name, names.map(toUrl)]));
  completeSite(DIST, { chunkUrls });
  await writeOpening(DIST);
  await writeSearchIndexes(DIST);
  await writeStaticPages(DIST);
  writeFileSync(STAMP, inputs);
}

process.chdir(join(import.meta.dirname, "../.."));
const inputs = describeInputs();
if (isUpToDate(inputs)) console.log("\n> The release build is up to date.");
else await build(inputs);
printSizes(DIST);
