// Tells the page's author, in the console, what is wrong with an element.
import { SOURCES, fixedHeight } from "./attributes.js";

/**
 * @param {HTMLElement} element
 * @param {"error" | "warn"} level
 * @param {string} message
 */
export function log(element, level, message) {
  // The `start` attribute is the only one whose URL parameter has another name and can be invalid on its own.
  const text = element.hasAttribute("start") ? String(message).replace(/^t=/, "start=") : message;
  console[level](`${describe(element)}: ${text}`);
}

/**
 * Warns about the attributes that the player doesn't see.
 *
 * @param {HTMLElement} element
 */
export function checkAttributes(element) {
  const load = element.getAttribute("load");
  if (fixedHeight(element) === undefined) {
    log(element, "warn", `height="${element.getAttribute("height")}" {{page-embed-invalid-height}}`);
  }
  if (load && load !== "click") log(element, "warn", `load="${load}" {{page-embed-invalid-load}}`);
}

/**
 * @param {HTMLElement} element
 * @returns {string} The start tag with the attributes that identify the element in the author's source.
 */
function describe(element) {
  const attributes = ["id", ...SOURCES, "algorithm"].flatMap((name) => {
    const value = element.getAttribute(name);
    return value === null ? [] : ` ${name}="${value.length > 60 ? `${value.slice(0, 59)}…` : value}"`;
  });
  return `<leader-election${attributes.join("")}>`;
}
