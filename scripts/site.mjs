// Completes a built site for every language: node scripts/site.mjs FOLDER. The development, release and Trunk builds all end here.
// English is at the root and every other language in a subfolder such as de/. All of them load the same WebAssembly module.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { visibleNames } from "./project-files.mjs";
import { writeBootScript } from "./build/boot.mjs";
import { writeHashedFolder } from "./build/digest.mjs";
import { listDownloads } from "./build/downloads.mjs";
import { writeElement } from "./build/element.mjs";
import { writeGallery } from "./build/gallery.mjs";
import { LOCALES, SOURCE_LANGUAGE, catalog, catalogNames, languages, pageText, translate } from "./locales.mjs";
import { escapeHtml } from "./pages/html.mjs";
import { writeStaticPages } from "./pages/index.mjs";
import { writeSearchIndexes } from "./site_search/write.mjs";

const ASSETS = join(import.meta.dirname, "../assets");
/** The folders of assets/ whose JSON files contain text. */
export const CONTENT = ["designs", "exercises", "incidents", "interview", "lab", "lessons", "wild"];
/** The scripts that contain `{{id}}` placeholders for the messages of page.ftl. */
const SCRIPTS = ["boot.js", "embed.js", "offline.js", "rescue.js"];
/** The WebAssembly module, its chunks and their loaders. */
const PROGRAM = /^conclave-[0-9a-f]+/;

/**
 * @param {string} root A folder with index.html, its assets and the program.
 * @param {{ locales?: string, modules?: string, chunkUrls?: Record<string, string[]> }} [options] `modules` is the folder
 *   of JavaScript modules that the caller has already bundled and adds itself. `chunkUrls` has each chunk's code.
 */
export function completeSite(root, { locales = LOCALES, modules, chunkUrls = {} } = {}) {
  execFileSync(process.execPath, [join(import.meta.dirname, "rules.mjs"), root], { stdio: "inherit" });
  const translations = languages(locales).filter((tag) => tag !== SOURCE_LANGUAGE);
  writeElement(join(root, "embed.js"), translations);
  writeBootScript(join(root, "boot.js"));
  const shared = readdirSync(root).filter((file) => !PROGRAM.test(file));
  // After `shared`, because all languages load the same copy.
  const bundler = join(import.meta.dirname, "custom/bundle.mjs");
  modules ??= execFileSync(process.execPath, [bundler, root], { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] }).trim();
  // For assets/offline.js, which packs the chunks into one file.
  const chunks = readdirSync(root).filter((file) => PROGRAM.test(file) && file.endsWith(".wasm") && !file.endsWith("_bg.wasm"));
  writeFileSync(join(root, "chunks.json"), JSON.stringify(chunks));
  for (const language of translations) {
    const folder = join(root, language);
    for (const file of shared) cpSync(join(root, file), join(folder, file), { recursive: true });
    localize(folder, language, locales, modules, chunkUrls);
  }
  // Last, because the other languages start from copies of these files.
  localize(root, SOURCE_LANGUAGE, locales, modules, chunkUrls);
}

/**
 * @param {string} folder
 * @param {string} language
 * @param {string} locales
 * @param {string} modules The folder of the JavaScript modules for custom algorithms.
 * @param {Record<string, string[]>} chunkUrls
 */
function localize(folder, language, locales, modules, chunkUrls) {
  writeContent(folder, language, locales);
  writeGallery(folder, join(locales, language));
  const catalogs = writeCatalogs(folder, language, locales, modules);
  const text = pageText(language, locales);
  for (const script of SCRIPTS) rewrite(join(folder, script), (code) => fill(code, (id) => escapeScript(text(id))));

  const toRoot = language === SOURCE_LANGUAGE ? "./" : "../";
  const downloads = listDownloads(readFileSync(join(folder, "index.html"), "utf8"), catalogs, (name) => chunkUrls[name] ?? []);
  const alternates = languages(locales)
    .filter((other) => other !== language)
    .map((other) => {
      const name = escapeHtml(pageText(other, locales)("page-language-name"));
      return `<link rel="alternate" hreflang="${other}" href="${toRoot}${other === SOURCE_LANGUAGE ? "" : `${other}/`}" title="${name}">`;
    });
  const head = [`<meta name="catalogs" content="${catalogs}">`, `<meta name="downloads" content='${JSON.stringify(downloads)}'>`, ...alternates].join("\n");
  rewrite(join(folder, "index.html"), (html) =>
    fill(html, (id) => escapeHtml(text(id)))
      .replace(`<html lang="${SOURCE_LANGUAGE}">`, `<html lang="${language}">`)
      .replace("</head>", () => `${head}\n</head>`)
      .replace(/"\.\/(?=conclave-[0-9a-f]+)/g, `"${toRoot}`),
  );
}

/**
 * Writes `assets/lessons/ID.en.json` as `lessons/ID.json`, translated, and likewise the other content folders.
 *
 * @param {string} folder
 * @param {string} language
 * @param {string} locales
 */
function writeContent(folder, language, locales) {
  for (const kind of CONTENT) {
    mkdirSync(join(folder, kind), { recursive: true });
    for (const file of visibleNames(join(ASSETS, kind))) {
      const name = file.replace(".en.", ".");
      const english = readFileSync(join(ASSETS, kind, file), "utf8");
      const overlay = join(locales, language, "content", kind, name);
      const translated = existsSync(overlay) && translate(JSON.parse(english), JSON.parse(readFileSync(overlay, "utf8")), overlay);
      writeFileSync(join(folder, kind, name), translated ? JSON.stringify(translated) : english);
    }
  }
}

/**
 * Catalogs are served as .txt because web servers compress known text types only.
 *
 * @param {string} folder
 * @param {string} language
 * @param {string} locales
 * @param {string} modules Is written to modules.txt, where the page and its workers look it up (src/ui/browser/loading/js_modules.rs).
 * @returns {string} Their folder. Its name changes with their content, so a cached catalog never meets a newer program.
 */
function writeCatalogs(folder, language, locales, modules) {
  const names = catalogNames().filter((name) => name !== "page");
  return writeHashedFolder(folder, `catalogs/${language}`, {
    ...Object.fromEntries(names.map((name) => [`${name}.txt`, catalog(language, name, locales)])),
    "modules.txt": modules,
    // For assets/offline.js, which packs all of them into one file.
    "index.json": JSON.stringify(names),
  });
}

/**
 * @param {string} file
 * @param {(text: string) => string} change
 */
function rewrite(file, change) {
  writeFileSync(file, change(readFileSync(file, "utf8")));
}

/**
 * @param {string} template
 * @param {(id: string) => string} text
 * @returns {string}
 */
function fill(template, text) {
  return template.replace(/\{\{(page-[a-z-]+)\}\}/g, (_, id) => text(id));
}

/**
 * @param {string} text
 * @returns {string} The text, safe inside any kind of JavaScript string literal.
 */
function escapeScript(text) {
  return text.replace(/["'`$\\<\n]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const root = process.argv[2] ?? process.env.TRUNK_STAGING_DIR;
  if (!root) throw new Error("Usage: node scripts/site.mjs FOLDER");
  completeSite(root);
  await writeSearchIndexes(root);
  await writeStaticPages(root);
}
