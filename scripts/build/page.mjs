// Writes index.html and the assets that it names. It understands the `data-trunk` links, so that Trunk can build the same page.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { digest } from "./digest.mjs";
import { bundleStyles } from "./styles.mjs";

const TRUNK_LINK = /<link data-trunk ([^>]*)>\n?/g;

/**
 * Replaces `folder` with the page, for scripts/site.mjs to complete.
 *
 * @param {string} folder
 * @param {string} program The caller adds PROGRAM.js and PROGRAM_bg.wasm.
 * @param {number} [moduleBytes] The size of the latter, for the progress bar.
 */
export function writePage(folder, program, moduleBytes) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const source = readFileSync("index.html", "utf8")
    .replace(/<!--[^]*?-->\n?/g, "")
    .replace("<progress", moduleBytes ? `$& max="${moduleBytes}" value="0"` : "$&");
  const sheets = [...source.matchAll(TRUNK_LINK)]
    .map(([, text]) => attributes(text))
    .filter(({ rel }) => rel === "css");
  const bundles = bundleStyles(sheets.map(({ href }) => href));

  const page = source.replace(TRUNK_LINK, (_, text) => {
    const { rel, href, type } = attributes(text);
    switch (rel) {
      case "copy-file":
      case "copy-dir":
        cpSync(href, join(folder, basename(href)), { recursive: true });
        return "";
      case "css": {
        const bundle = bundles.find(({ files }) => files[0] === href);
        if (!bundle) return "";
        const url = writeHashed(folder, `${bundle.name}.css`, bundle.css);
        if (bundle.name === "startup") return `<link rel="stylesheet" href="${url}">\n`;
        return `<link rel="later" href="${url}" data-styles="${bundle.sheets.join(" ")}">\n`;
      }
      case "icon":
        return `<link rel="icon" href="${writeHashed(folder, basename(href), readFileSync(href))}" type="${type}">\n`;
      case "rust":
        return `<script src="./boot.js" data-module="./${program}.js" data-wasm="./${program}_bg.wasm"></script>\n`;
      default:
        throw new Error(`index.html: unsupported rel="${rel}"`);
    }
  });
  // Below a style sheet, the largest download would wait for it.
  const module = `<link rel="preload" href="./${program}_bg.wasm" as="fetch" type="application/wasm" crossorigin>\n`;
  // Browsers put off a script at the end of the page until the style sheets have arrived.
  const script = `<link rel="preload" href="./boot.js" as="script">\n`;
  writeFileSync(join(folder, "index.html"), page.replace('<link rel="stylesheet"', `${module}${script}$&`));
}

/**
 * @param {string} text
 * @returns {Record<string, string>}
 */
function attributes(text) {
  return Object.fromEntries([...text.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value]) => [name, value]));
}

/**
 * Writes a file under a name that changes with its content, so that browsers can cache it forever.
 *
 * @param {string} folder
 * @param {string} name
 * @param {string | Uint8Array} content
 * @returns {string} Its relative URL.
 */
export function writeHashed(folder, name, content) {
  const file = `${basename(name, extname(name))}-${digest(content)}${extname(name)}`;
  writeFileSync(join(folder, file), content);
  return `./${file}`;
}
