// Reads the guide, which is one Markdown file per language in guide/.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import GithubSlugger from "github-slugger";
import * as yaml from "js-yaml";
import { Marked } from "marked";
import { SOURCE_LANGUAGE } from "../locales.mjs";

/**
 * @typedef {import("marked").Token} Token
 * @typedef {object} Guide
 * @property {string} name The file's path in the repository, for error messages.
 * @property {string} title
 * @property {string} description
 * @property {Token[]} tokens
 * @property {Map<Token, string>} anchors The ID of each heading.
 * @property {(token: Token) => number} lineOf The line on which a top-level token starts.
 */

const FOLDER = join(import.meta.dirname, "../../guide");
/** The space that is left over where an inline mark was removed. */
const GAP_OF_MARK = / (?= |[,.:?](?: |$))/g;
const FRONT_MATTER = /^---\r?\n([^]*?)\r?\n---\r?\n/;

/**
 * @param {string} language
 * @returns {Guide | undefined} The English guide if the language has none.
 */
export function readGuide(language) {
  const file = [language, SOURCE_LANGUAGE].map((tag) => `${tag}.md`).find((name) => existsSync(join(FOLDER, name)));
  return file === undefined ? undefined : parseGuide(readFileSync(join(FOLDER, file), "utf8"), `guide/${file}`);
}

/**
 * @param {string} source
 * @param {string} name
 * @returns {Guide}
 */
export function parseGuide(source, name) {
  const [head = "", fields = ""] = FRONT_MATTER.exec(source) ?? [];
  const { title, description } = Object(yaml.loadAll(fields, { filename: name })[0]);
  if (typeof title !== "string" || typeof description !== "string") {
    throw new Error(`${name}:1: the front matter needs a title and a description`);
  }
  const tokens = new Marked().lexer(source.slice(head.length));
  const slugger = new GithubSlugger();
  const headings = tokens.filter(({ type }) => type === "heading");
  const anchors = new Map(headings.map((heading) => [heading, slugger.slug(plainText(heading))]));
  const lineOf = (/** @type {Token} */ token) => {
    const before = tokens.slice(0, tokens.indexOf(token)).map(({ raw }) => raw);
    return [head, ...before].join("").split("\n").length;
  };
  return { name, title, description, tokens, anchors, lineOf };
}

/**
 * The guide's prose without its figures, split at the first- and second-level headings.
 *
 * @param {string} language
 * @returns {{ id: string, title: string, text: string }[]} Each line of `text` is a paragraph, list item or table row.
 */
export function guideSections(language) {
  const guide = readGuide(language);
  /** @type {ReturnType<typeof guideSections>} */
  const sections = [];
  for (const token of guide?.tokens ?? []) {
    const [text, section] = [plainText(token), sections.at(-1)];
    if (token.type === "heading" && token.depth <= 2) {
      sections.push({ id: guide?.anchors.get(token) ?? "", title: text, text: "" });
    } else if (section && text) {
      section.text += section.text ? `\n${text}` : text;
    }
  }
  return sections;
}

/**
 * @param {Token} token
 * @returns {string}
 */
function plainText(token) {
  const inline = (/** @type {{ tokens: Token[] }} */ { tokens }) =>
    tokens.map(plainText).join("").replace(GAP_OF_MARK, "");
  switch (token.type) {
    case "code":
    case "html":
    case "image":
      return "";
    case "list":
      return token.items.map(plainText).join("\n");
    case "table":
      return [token.header, ...token.rows].map((row) => row.map(inline).join("; ")).join("\n");
    default:
      if ("tokens" in token && token.tokens) return inline({ tokens: token.tokens });
      return "text" in token ? token.text.replace(/\s+/g, " ") : "";
  }
}
