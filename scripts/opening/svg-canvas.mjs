// Stands in for the timeline's canvas, and turns what src/ui/features/timeline/canvas.rs paints into an SVG that
// stretches to any width.

/** @import { Snapshot } from "./patches.mjs" */

export class SvgCanvas {
  /** @type {Snapshot[]} */
  #paths = [];
  /** @type {Snapshot[]} */
  #labels = [];
  /** Where each filled shape begins. A label keeps its distance from the shape that it is on. */
  #edges = [0];
  #width;
  #height;
  fillStyle = "";
  strokeStyle = "";
  font = "";
  textAlign = "";
  globalAlpha = 1;
  lineWidth = 1;

  /**
   * @param {number} width
   * @param {number} height
   */
  constructor(width, height) {
    this.#width = width;
    this.#height = height;
  }

  setTransform() {}

  setLineDash() {}

  clearRect() {
    this.#paths = [];
    this.#labels = [];
    this.#edges = [0];
  }

  /** @param {{ data: string }} path */
  fill({ data }) {
    this.#edges.push(parseFloat(data.slice(1)));
    this.#addPath(data, `fill:${this.fillStyle}`);
  }

  /** @param {{ data: string }} path */
  stroke({ data }) {
    this.#addPath(data, `stroke:${this.strokeStyle};stroke-width:${this.lineWidth};vector-effect:non-scaling-stroke`);
  }

  /**
   * @param {string} text
   * @param {number} x
   * @param {number} y
   */
  fillText(text, x, y) {
    const edge = Math.max(...this.#edges.filter((edge) => edge <= x));
    const anchor = { center: "middle", right: "end" }[this.textAlign] ?? "start";
    const attributes = {
      x: `${((100 * edge) / this.#width).toFixed(2)}%`,
      dx: (x - edge).toFixed(1),
      y: y.toFixed(1),
      style: `fill:${this.fillStyle};font:${this.font};text-anchor:${anchor}`,
    };
    this.#labels.push({ tag: "text", attributes, children: [text] });
  }

  /** @returns {Snapshot} */
  snapshot() {
    const stretch = { viewBox: `0 0 ${this.#width} ${this.#height}`, preserveAspectRatio: "none" };
    const children = [{ tag: "svg", attributes: stretch, children: this.#paths }, ...this.#labels];
    return { tag: "svg", attributes: { class: "lanes", "aria-hidden": "true" }, children };
  }

  /**
   * @param {string} data
   * @param {string} style
   */
  #addPath(data, style) {
    const attributes = { d: data, style: `${style};opacity:${this.globalAlpha}` };
    this.#paths.push({ tag: "path", attributes, children: [] });
  }
}
