// The position in one recorded run, and how it moves. A run with a button waits at its branch point.
import { Clock } from "./clock.js";
import { Track } from "./format.js";

/** An early press of the button reaches the branch point in at most this many milliseconds. */
const FAST_FORWARD_MS = 500;

export class Playback {
  /** In real milliseconds. */
  position = 0;
  isPlaying = false;
  /** Whether it shows the key moment, and hasn't been played or moved. */
  isPoster = false;
  /** Above 1, the button has been pressed and the branch point is still ahead. */
  #speed = 1;
  #isPressed = false;

  /**
   * @param {import("./format.js").Run} run
   * @param {boolean} offersButton Otherwise, the run ends at its branch point.
   */
  constructor(run, offersButton) {
    this.run = run;
    this.clock = new Clock(run);
    this.captions = new Track(run.captions);
    this.status = new Track(run.status);
    const branch = run.button ? this.clock.positionOf(run.button.at - 1) : Infinity;
    this.duration = offersButton ? this.clock.duration : Math.min(branch, this.clock.duration);
    this.branch = offersButton ? branch : Infinity;
    const starts = this.captions.times.filter((_, index) => this.captions.values[index][0]);
    /** The positions at which a caption appears. */
    this.stops = starts.map((time) => this.clock.positionOf(time)).filter((stop) => stop <= this.duration);
  }

  get time() {
    return this.clock.timeAt(this.position);
  }

  get isOver() {
    return this.position >= this.duration && !this.isPoster;
  }

  /** Whether the button has been pressed. Going back before the branch point takes the press back. */
  get isUsed() {
    return this.position > this.branch || (this.isPlaying && this.#isPressed);
  }

  showPoster() {
    this.seek(this.clock.positionOf(this.run.poster));
    this.isPoster = true;
  }

  /** @param {number} position */
  seek(position) {
    this.position = Math.min(Math.max(position, 0), this.duration);
    this.isPoster = false;
    this.#isPressed = this.position > this.branch;
    this.#speed = 1;
  }

  play() {
    if (this.isOver || this.isPoster) this.seek(0);
    this.#isPressed ||= this.position >= this.branch;
    this.isPlaying = true;
  }

  /** @param {boolean} mayFastForward Otherwise, it jumps to the branch point. */
  press(mayFastForward) {
    this.seek(mayFastForward ? Math.min(this.position, this.branch) : this.branch);
    this.#speed = Math.max((this.branch - this.position) / FAST_FORWARD_MS, 1);
    this.#isPressed = this.isPlaying = true;
  }

  /**
   * @param {number} elapsed In real milliseconds.
   * @param {boolean} loops
   */
  advance(elapsed, loops) {
    if (this.position >= this.branch) this.#speed = 1;
    const waitsOrHurries = !this.#isPressed || this.#speed > 1;
    this.position = Math.min(
      this.position + elapsed * this.#speed,
      this.duration,
      waitsOrHurries ? this.branch : Infinity,
    );
    if (this.isOver && loops) this.seek(0);
    else if (this.isOver || (this.position >= this.branch && !this.#isPressed)) this.isPlaying = false;
  }
}
