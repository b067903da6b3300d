// Reads the translations in locales/. A language is a folder with Fluent catalogs and, under content/, overlays for the lessons,
// cards and experiments in assets/. Whatever a translation lacks falls back to English.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { FluentBundle, FluentResource } from "@fluent/bundle";
import { Message, Resource, parse, serialize } from "@fluent/syntax";

/** @typedef {null | boolean | number | string | JsonArray | JsonObject} Json */
/** @typedef {Json[]} JsonArray */
/** @typedef {{ [key: string]: Json }} JsonObject */

export const LOCALES = join(import.meta.dirname, "../locales");
export const SOURCE_LANGUAGE = "en";

/**
 * @param {string} [locales]
 * @returns {string[]} The language tags, English included.
 */
export function languages(locales = LOCALES) {
  const folders = readdirSync(locales, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map((folder) => folder.name).sort();
}

/** @returns {string[]} The names of the catalogs, without `.ftl`. */
export function catalogNames() {
  const files = readdirSync(join(LOCALES, SOURCE_LANGUAGE)).filter((file) => file.endsWith(".ftl"));
  return files.map((file) => file.slice(0, -".ftl".length)).sort();
}

/**
 * @param {string} language
 * @param {string} name
 * @param {string} [locales]
 * @returns {Map<string, Message>} The messages of a catalog by id; none if the file does not exist.
 */
export function messages(language, name, locales = LOCALES) {
  const file = join(locales, language, `${name}.ftl`);
  const entries = existsSync(file) ? parse(readFileSync(file, "utf8"), { withSpans: false }).body : [];
  const invalid = entries.find((entry) => entry.type === "Junk");
  if (invalid) throw new Error(`${file}: invalid Fluent syntax in:\n${invalid.content}`);
  return new Map(entries.filter((entry) => entry instanceof Message).map((message) => [message.id.name, message]));
}

/**
 * @param {string} language
 * @param {string} name
 * @param {string} [locales]
 * @returns {string} The catalog as it is served: complete, and without comments or optional spaces.
 */
export function catalog(language, name, locales = LOCALES) {
  const translated = messages(language, name, locales);
  const merged = [...messages(SOURCE_LANGUAGE, name, locales)].map(([id, english]) => translated.get(id) ?? english);
  const text = serialize(new Resource(merged.map((message) => new Message(message.id, message.value))), {});
  return text.replace(/^([\w-]+) = ?/gm, "$1=").replace(/\{ (\$[\w-]+) \}/g, "{$1}").replace(/^ +(?=\*?\[|\})/gm, " ");
}

/**
 * @param {string} language
 * @param {string} [locales]
 * @returns {(id: string) => string} Formats the messages of page.ftl. A variable such as `$at` is left as `{at}` for the script to fill in.
 */
export function pageText(language, locales = LOCALES) {
  const bundle = new FluentBundle(language, { useIsolating: false });
  bundle.addResource(new FluentResource(catalog(language, "page", locales)));
  return (id) => {
    const pattern = bundle.getMessage(id)?.value;
    if (!pattern) throw new Error(`page.ftl has no message ${id}`);
    return bundle.formatPattern(pattern, { at: "{at}", buttons: "{buttons}", file: "{file}", language: "{language}", site: "{site}", status: "{status}" });
  };
}

/**
 * Applies a translation overlay. The overlay mirrors the English file but holds only translated strings. It addresses array items
 * by their `id` where they have one, so steps can be added and reordered without breaking translations.
 *
 * @param {Json} english
 * @param {Json | undefined} overlay
 * @param {string} path Where in which file, for error messages.
 * @returns {Json}
 */
export function translate(english, overlay, path) {
  if (overlay === undefined || overlay === null) return english;
  if (typeof english === "string" && typeof overlay === "string") return overlay;
  if (Array.isArray(english) && Array.isArray(overlay)) {
    if (overlay.length !== english.length) throw new Error(`${path}: has ${overlay.length} items, but the English file has ${english.length}`);
    return english.map((item, index) => translate(item, overlay[index], `${path}[${index}]`));
  }
  if (!isObject(overlay) || typeof english !== "object" || english === null) throw new Error(`${path}: has a different type than in the English file`);
  const keys = Array.isArray(english) ? english.map((item) => (isObject(item) ? String(item.id) : "")) : Object.keys(english);
  const unknown = Object.keys(overlay).find((key) => !keys.includes(key));
  if (unknown !== undefined) throw new Error(`${path}.${unknown}: is not in the English file`);
  const values = Object.values(english).map((value, index) => translate(value, overlay[keys[index]], `${path}.${keys[index]}`));
  return Array.isArray(english) ? values : Object.fromEntries(keys.map((key, index) => [key, values[index]]));
}

/**
 * @param {Json} value
 * @returns {value is JsonObject}
 */
function isObject(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
