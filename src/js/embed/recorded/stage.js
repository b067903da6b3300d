// Draws one layout of a recorded run at any time, and touches only the parts that have changed.
import { Track, lastUpTo } from "./format.js";
import { createShape, createSvg, fitLabels } from "./shapes.js";

/**
 * @typedef {import("./format.js").Shape[][]} Shapes
 * @typedef {(time: number) => void} Painter
 */

export class Stage {
  /** @type {Painter[]} */
  #painters;

  /**
   * @param {import("./format.js").Layout} layout
   * @param {number} height
   * @param {Shapes} shapes
   */
  constructor(layout, height, shapes) {
    this.layout = layout;
    this.svg = createSvg("svg", { viewBox: `0 0 ${layout.width} ${height}`, height, class: "st-moving" });
    this.#painters = layout.parts.map((part) => {
      const group = this.svg.appendChild(createSvg("g"));
      return "flights" in part ? messagePainter(group, part, shapes) : partPainter(group, part, shapes);
    });
  }

  /** @param {number} time */
  draw(time) {
    for (const paint of this.#painters) paint(time);
  }
}

/**
 * @param {SVGElement} group
 * @param {import("./format.js").Part} part
 * @param {Shapes} shapes
 * @returns {Painter}
 */
function partPainter(group, part, shapes) {
  const [shapeTrack, places, gauges] = [new Track(part.shape), new Track(part.place), new Track(part.gauge)];
  group.setAttribute("class", "st-node");
  /** @type {number | undefined} */
  let shownShape;
  /** @type {string | undefined} */
  let shownPlace;
  /** @type {((fraction: number) => void) | undefined} */
  let setGauge;
  return (time) => {
    const [shape, place] = [shapeTrack.at(time), places.at(time)];
    if (place !== shownPlace) group.style.transform = place ? `translate(${place.replace(/[ ,]/, "px,")}px)` : "";
    if (shape !== shownShape) {
      // A new element plays the part's transition.
      group.replaceChildren(createSvg("g", { class: part.class }, ...(shapes[shape ?? -1] ?? [])));
      fitLabels(group);
      setGauge = gaugeSetter(group);
    }
    [shownShape, shownPlace] = [shape, place];
    if (!setGauge) return;
    const index = lastUpTo(gauges.times, time);
    const [elapsed, length] = gauges.values[index] ?? [0, 0];
    setGauge(length ? Math.min(Math.max(1 - (time - gauges.times[index] + elapsed) / length, 0), 1) : 0);
  };
}

/**
 * @param {SVGElement} group
 * @returns {((fraction: number) => void) | undefined} Shrinks the group's ring or bar, if it has one.
 */
function gaugeSetter(group) {
  const gauge = group.querySelector("[data-gauge=width],[data-gauge=stroke-dasharray]");
  const name = gauge?.getAttribute("data-gauge");
  if (!gauge || !name) return;
  const [full, ...rest] = (gauge.getAttribute(name) ?? "").split(" ");
  return (fraction) => gauge.setAttribute(name, [(Number(full) * fraction).toFixed(1), ...rest].join(" "));
}

/**
 * @param {SVGElement} group
 * @param {import("./format.js").Messages} messages
 * @param {Shapes} shapes
 * @returns {Painter}
 */
function messagePainter(group, { flights, durations, motions }, shapes) {
  const { times, values } = new Track(flights);
  /** @type {Map<number, SVGElement>} By the index of the flight. */
  const sprites = new Map();
  return (time) =>
    times.forEach((start, index) => {
      const progress = (time - start) / durations[index];
      let sprite = sprites.get(index);
      if (progress < 0 || progress >= 1) {
        sprite?.remove();
        sprites.delete(index);
        return;
      }
      const [shape, isMinor, x0, y0, x1, y1, x2, y2] = motions[values[index]];
      if (!sprite) {
        sprite = createSvg("g");
        sprite.append(...shapes[shape].map(createShape));
        group[isMinor ? "prepend" : "append"](sprite);
        fitLabels(sprite);
        sprites.set(index, sprite);
      }
      sprite.setAttribute(
        "transform",
        `translate(${parabola(x0, x1, x2, progress)} ${parabola(y0, y1, y2, progress)})`,
      );
    });
}

/**
 * @param {number} start
 * @param {number} middle
 * @param {number} end
 * @param {number} progress From 0 to 1.
 */
function parabola(start, middle, end, progress) {
  const bulge = 4 * progress * (1 - progress) * (middle - (start + end) / 2);
  return (start + progress * (end - start) + bulge).toFixed(1);
}
