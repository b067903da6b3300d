// The HTML document around a static page's content.
import { createHash } from "node:crypto";
import { SOURCE_LANGUAGE } from "../locales.mjs";
import { header } from "./header.mjs";
import { Html, markup } from "./html.mjs";

/**
 * @typedef {import("./edition.mjs").Edition} Edition
 * @typedef {import("./shared-files.mjs").SharedFiles} SharedFiles
 * @typedef {{ tags: Html, policy: string }} Assets `policy` is the part of the Content Security Policy that allows them.
 * @typedef {{ language: string, name: string, href: string }} Translation
 *
 * @typedef {object} Page
 * @property {string} path The page's folder within its edition, such as `guide/`.
 * @property {string} title
 * @property {string} description
 * @property {{ path: string, title: string }} [parent] The page that lists this one.
 * @property {boolean} [isWide] Whether the page has a table that needs the whole window.
 * @property {boolean} [inlinesAssets] Whether the page contains its script and styles, so that it shows without a second round trip.
 * @property {(context: Context) => Promise<Html>} body
 *
 * @typedef {object} Context
 * @property {string} root The edition's URL, relative to the page.
 * @property {import("./figures.mjs").Figures} figures
 *
 * @typedef {object} Setting
 * @property {Edition} edition
 * @property {Edition[]} editions
 * @property {SharedFiles} files
 * @property {string} [publicUrl]
 */

export const PREVIEW = { file: "preview.png", width: 1200, height: 630 };

/** As in index.html, without what only the app needs. */
const POLICY = [
  "default-src 'none'",
  "img-src 'self'",
  "font-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/**
 * @param {string} path A folder, such as `reference/glossary/`.
 * @returns {string} The relative URL that leads back out of it.
 */
export function upFrom(path) {
  return path.replace(/[^/]+/g, "..");
}

/**
 * @param {Page} page
 * @param {Html} body
 * @param {Context} context
 * @param {Setting} setting
 */
export function layout(page, body, { root, figures }, setting) {
  const { edition, editions, files } = setting;
  const { text, language } = edition;
  const translations = editions
    .filter((other) => other !== edition)
    .map((other) => ({
      language: other.language,
      name: other.text("page-language-name"),
      href: upFrom(edition.prefix + page.path) + other.prefix + page.path,
    }));
  // English needs no accented letters.
  const fonts = ["basic", ...(language === SOURCE_LANGUAGE ? [] : ["rest"])].map(
    (subset) =>
      markup`<link rel="preload" as="font" type="font/woff2" href="${root}fonts/atkinson-hyperlegible-next-${subset}.woff2" crossorigin>`,
  );
  const assets = page.inlinesAssets ? inlineAssets(files, root) : linkedAssets(files, root);
  const isGuide = page.path === "guide/";
  return markup`<!doctype html>
    <html lang="${language}">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="${POLICY}; ${assets.policy}">
    <meta name="viewport" content="width=device-width,initial-scale=1">
    <title>${page.title} | Conclave</title>
    <meta name="description" content="${page.description}">
    <meta property="og:type" content="article">
    <meta property="og:site_name" content="Conclave">
    <meta property="og:title" content="${page.title}">
    <meta property="og:description" content="${page.description}">
    ${publicLinks(page, figures.preview?.alt, setting)}
    <link rel="icon" href="${root}${files.icon.name}" type="image/svg+xml">
    ${fonts}
    ${figures.preview && markup`<script src="${root}embed.js" defer></script>`}
    ${assets.tags}
    </head>
    <body>
    ${header(edition, { root, isGuide, translations })}
    <main id="content" class="article${page.isWide && " wide"}" tabindex="-1"${isGuide && " data-guide"}>
    ${page.parent && markup`<p class="parent-page"><a href="${root}${page.parent.path}">${page.parent.title}</a></p>`}
    ${body}
    </main>
    <footer class="page-footer">
      <a href="${root}guide/">${text("nav-guide")}</a>
      <a href="${root}reference/">${text("learn-reference")}</a>
      <a href="${root}reference/glossary/">${text("learn-glossary")}</a>
      ${translations.map(({ language, name, href }) => markup`<a href="${href}" lang="${language}" hreflang="${language}">${name}</a>`)}
    </footer>
    </body>
    </html>\n`.markup;
}

/**
 * @param {SharedFiles} files
 * @param {string} root
 * @returns {Assets}
 */
function linkedAssets({ script, styles }, root) {
  return {
    tags: markup`<script src="${root}${script.name}"></script><link rel="stylesheet" href="${root}${styles.name}">`,
    policy: "script-src 'self'; style-src 'self'",
  };
}

/**
 * @param {SharedFiles} files
 * @param {string} root
 * @returns {Assets}
 */
function inlineAssets({ script, styles }, root) {
  const css = styles.text.replaceAll("url(fonts/", `url(${root}fonts/`);
  const hash = (/** @type {string} */ text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  return {
    tags: new Html(`<script>${script.text}</script><style>${css}</style>`),
    policy: `script-src 'self' ${hash(script.text)}; style-src ${hash(css)}`,
  };
}

/**
 * The tags that need absolute URLs.
 *
 * @param {Page} page
 * @param {string | undefined} alt Describes the figure in the preview image.
 * @param {Setting} setting
 */
function publicLinks({ path, title }, alt, { edition, editions, publicUrl }) {
  if (!publicUrl) return undefined;
  const url = publicUrl + edition.prefix + path;
  return markup`<link rel="canonical" href="${url}">
    ${editions.map(({ language, prefix }) => markup`<link rel="alternate" hreflang="${language}" href="${publicUrl}${prefix}${path}">`)}
    <link rel="alternate" hreflang="x-default" href="${publicUrl}${path}">
    <meta property="og:url" content="${url}">
    <meta property="og:image" content="${url}${PREVIEW.file}">
    <meta property="og:image:width" content="${PREVIEW.width}">
    <meta property="og:image:height" content="${PREVIEW.height}">
    <meta property="og:image:alt" content="${alt ?? title}">
    <meta name="twitter:card" content="summary_large_image">`;
}
