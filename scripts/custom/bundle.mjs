// Bundles the JavaScript modules that custom algorithms and the site search load on demand: node scripts/custom/bundle.mjs SITE
// Writes them to SITE/custom/HASH, with QuickJS and the licenses of the bundled packages, and prints that folder.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { writeHashedFolder } from "../build/digest.mjs";
import { wordListNotices } from "../site_search/word-lists.mjs";
import { meteredQuickJs } from "./meter.mjs";

const ROOT = join(import.meta.dirname, "../..");
const ENTRIES = ["assets/custom/sandbox.js", "assets/custom/editor.js", "src/js/site_search/site_search.js"];

/**
 * @param {string} site
 * @returns {Promise<string>} The folder, relative to `site`. Its name changes with its content.
 */
export async function writeModules(site) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: ENTRIES.filter((entry) => existsSync(join(ROOT, entry))),
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: true,
    legalComments: "none",
    banner: { js: "// Includes third-party software. See LICENSES.txt in this folder." },
    define: { PRELUDE: JSON.stringify(readFileSync(join(ROOT, "crates/custom/src/prelude.js"), "utf8")) },
    preserveSymlinks: true,
    metafile: true,
    outdir: "custom",
    write: false,
  });
  return writeHashedFolder(site, "custom", {
    ...Object.fromEntries(outputFiles.map(({ path, contents }) => [basename(path), contents])),
    "quickjs.wasm": meteredQuickJs(),
    "LICENSES.txt": licenses(Object.keys(metafile.inputs)),
  });
}

/**
 * @param {string[]} inputs The paths of the bundled files.
 * @returns {string} The license of every npm package among them, and of the search's word lists.
 */
function licenses(inputs) {
  const packages = new Set(inputs.flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const sections = [...packages].sort().map((folder) => {
    const { name, version } = JSON.parse(readFileSync(join(ROOT, folder, "package.json"), "utf8"));
    const file = readdirSync(join(ROOT, folder)).find((entry) => /^licen[cs]e/i.test(entry));
    if (!file) throw new Error(`${name} has no license file.`);
    return `${name} ${version}\n\n${readFileSync(join(ROOT, folder, file), "utf8").trim()}\n`;
  });
  return [...sections, ...wordListNotices()].join(`\n${"-".repeat(80)}\n\n`);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) console.log(await writeModules(process.argv[2]));
