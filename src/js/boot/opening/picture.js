// Draws the opening's cluster with the player of recorded figures, at the recorded size that suits the stage.
import { Clock } from "../../embed/recorded/clock.js";
import { Stage } from "../../embed/recorded/stage.js";
import { fetchPicture, isStill, pictureSize } from "./recording.js";

export class RecordedPicture {
  #root;
  #frame;
  /** The size that was last requested. */
  #size = "";
  /** @type {{ stage: Stage, clock: Clock, poster: number } | undefined} */
  #shown;

  /** @param {HTMLElement} root Gets the picture's size and time as data attributes, for the simulator. */
  constructor(root) {
    this.#root = root;
    this.#frame = /** @type {HTMLElement} */ (root.querySelector(".stage"));
  }

  /** Downloads the picture, and then follows the stage's size. Fails if the stage is too small for any. */
  async load() {
    await this.#fit();
    if (!this.#shown) throw new Error("The window is too small.");
    // After a failed download, the previous picture is scaled instead.
    new ResizeObserver(() => this.#fit().catch(() => {})).observe(this.#frame);
  }

  /** In real milliseconds. */
  get duration() {
    return this.#shown?.clock.duration ?? 0;
  }

  /** @param {number} position In real milliseconds. */
  draw(position) {
    if (!this.#shown) return;
    const { stage, clock, poster } = this.#shown;
    const now = isStill ? poster : clock.timeAt(position);
    stage.draw(now);
    this.#root.dataset.now = String(now);
  }

  async #fit() {
    const unit = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    const size = pictureSize([this.#frame.clientWidth / unit, this.#frame.clientHeight / unit]);
    if (!size || String(size) === this.#size) return;
    this.#size = String(size);
    const recording = await fetchPicture(size);
    if (String(size) !== this.#size) return;
    const stage = new Stage(recording.layout, size[1], recording.shapes);
    stage.svg.setAttribute("class", "scene");
    stage.svg.setAttribute("viewBox", recording.viewBox.join(" "));
    stage.svg.ariaHidden = "true";
    this.#frame.querySelector(".scene")?.replaceWith(stage.svg);
    this.#shown = { stage, clock: new Clock(recording), poster: recording.poster };
    Object.assign(this.#root.dataset, { width: size[0], height: size[1] });
  }
}
