// Finds the run that the element asks for. The player may not fetch from the host's origin, so it is sent the text.
import { SETTINGS, SOURCES, parseLink } from "./attributes.js";

/** @typedef {{ scenario?: string, link?: string, document?: string, trace?: string }} Payload The fields of a `load` command. */

/** @param {HTMLElement} element */
export function namesRun(element) {
  return (
    [...SOURCES, ...SETTINGS].some((name) => element.hasAttribute(name)) || element.querySelector("pre,script") !== null
  );
}

/**
 * @param {string | Payload} run The argument of the element's `load` method: the command's fields, or the value of one.
 * @param {HTMLElement} element
 * @returns {Payload}
 */
export function loadFields(run, element) {
  if (typeof run !== "string") return { ...run };
  if (/^[\w-]*$/.test(run)) return { scenario: run };
  if (/^([^\s{]*[#?]|https?:)\S+$/.test(run.trim())) return { link: run.trim() };
  return element.hasAttribute("trace") ? { trace: run } : { document: run };
}

/**
 * @param {HTMLElement} element
 * @returns {Promise<Payload | undefined>} Nothing if the player's URL names the run. Rejects if there is no run.
 */
export async function readSource(element) {
  // The parser may not have reached the element's content yet.
  if (document.readyState === "loading") {
    await new Promise((resolve) => document.addEventListener("readystatechange", resolve, { once: true }));
  }
  const [trace, file, link] = ["trace", "src", "link"].map((name) => element.getAttribute(name));
  if (trace !== null) return { trace: await download(trace) };
  if (file) return { document: await download(file) };
  if (element.hasAttribute("scenario")) return;
  if (link !== null) {
    if (parseLink(link).namesRun) return;
    throw new Error("{{page-embed-invalid-link}}");
  }
  const block = element.querySelector("pre,script");
  const text = textOf(block ?? element);
  if (/algorithm\W*:/.test(text)) return { document: text };
  if (file === null && SETTINGS.some((name) => element.hasAttribute(name))) return;
  // The player says what is wrong with it.
  if (block && text.trim()) return { document: text };
  throw new Error("{{page-embed-no-scenario}}");
}

/**
 * @param {ArrayBuffer} bytes
 * @param {string} file
 */
function decode(bytes, file) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new Error("{{page-embed-encoding}}".replace("{file}", () => file));
  }
}

/** @param {string} file */
async function download(file) {
  const response = await fetch(new URL(file, document.baseURI)).catch(() => undefined);
  if (!response) throw new Error("{{page-embed-unreachable}}".replace("{file}", () => file));
  const text = response.ok ? decode(await response.arrayBuffer(), file) : "";
  // Single-page apps and some static hosts answer a missing file with an HTML page.
  if (response.ok && !/^\s*<(!doctype|html)/i.test(text)) return text;
  const message = response.ok ? "{{page-embed-html-file}}" : "{{page-embed-missing-file}}";
  throw new Error(message.replace("{status}", String(response.status)).replace("{file}", () => response.url || file));
}

/**
 * Syntax highlighters often replace line breaks with <br> or with one <div> per line.
 *
 * @param {Node} node
 * @returns {string}
 */
function textOf(node) {
  if (node.nodeName === "BR") return "\n";
  if (node instanceof Text) return node.data;
  const text = [...node.childNodes].map(textOf).join("");
  return node.nodeName === "DIV" && !text.endsWith("\n") ? `${text}\n` : text;
}
