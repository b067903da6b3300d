// Builds SVG elements. A recording is data from the page, so it gets only elements and attributes that draw.

const TAGS = ["svg", "g", "path", "rect", "circle", "ellipse", "line", "polyline", "polygon", "text", "tspan", "title"];
const ACTIVE_ATTRIBUTE = /^on|href|^style$/i;
/** A label may be this many times as wide as its place before it is condensed. */
const WIDTH_TOLERANCE = 1.04;

/**
 * @param {string} tag
 * @param {Record<string, string | number>} [attributes]
 * @param {import("./format.js").Shape[]} children
 */
export function createSvg(tag, attributes = {}, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", TAGS.includes(tag) ? tag : "g");
  for (const [name, value] of Object.entries(attributes)) {
    if (!ACTIVE_ATTRIBUTE.test(name)) element.setAttribute(name, String(value));
  }
  element.append(...children.map(createShape));
  return element;
}

/**
 * @param {import("./format.js").Shape} shape
 * @returns {SVGElement | string}
 */
export function createShape(shape) {
  return typeof shape === "string" ? shape : createSvg(shape[0], shape[1], ...shape.slice(2));
}

/**
 * Condenses the labels that are wider in the page's font than in the one that the layout was made for.
 *
 * @param {Element} root
 */
export function fitLabels(root) {
  const labels = [...root.querySelectorAll("text")];
  for (const label of labels) label.removeAttribute("textLength");
  const room = (/** @type {SVGTextElement} */ label) => Number(label.dataset.width) * WIDTH_TOLERANCE;
  for (const label of labels.filter((label) => label.getComputedTextLength() > room(label))) {
    label.setAttribute("textLength", String(room(label)));
    label.setAttribute("lengthAdjust", "spacingAndGlyphs");
  }
}
