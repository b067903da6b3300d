// The nodes and links that a reader can click instead of a figure's button or choices.
import { Track } from "./format.js";
import { createSvg } from "./shapes.js";

export const HOTSPOT_CSS =
  ".hotspot{fill:none;stroke:var(--page-text);stroke-opacity:0;stroke-linecap:round;cursor:pointer;" +
  "vector-effect:non-scaling-stroke}@media(hover:hover){.hotspot:hover{stroke-opacity:.14}}";

export class Hotspots {
  root = createSvg("g");
  #track;
  #runs;
  #onClick;
  /** @type {import("./format.js").Hotspot[] | undefined} */
  #shown;

  /**
   * @param {import("./format.js").Layout} layout
   * @param {import("./format.js").Run[]} runs
   * @param {(run: number) => void} onClick
   */
  constructor(layout, runs, onClick) {
    this.#track = layout.hotspots && new Track(layout.hotspots);
    this.#runs = runs;
    this.#onClick = onClick;
  }

  /**
   * @param {number} time
   * @param {boolean} isEnabled
   */
  draw(time, isEnabled) {
    const hotspots = isEnabled ? this.#track?.at(time) : undefined;
    if (hotspots === this.#shown) return;
    this.#shown = hotspots;
    this.root.replaceChildren();
    for (const [run, d, width] of hotspots ?? []) {
      const { label } = this.#runs[run].button ?? this.#runs[run];
      const path = createSvg("path", { d, class: "hotspot", "stroke-width": width }, ["title", {}, label]);
      path.addEventListener("click", () => this.#onClick(run));
      this.root.append(path);
    }
  }
}
