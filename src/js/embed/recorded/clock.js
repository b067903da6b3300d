// Maps a position in the playback, in real milliseconds, to simulated time and back.
import { accumulate, lastUpTo } from "./format.js";

export class Clock {
  #positions;
  #times;
  #skips;

  /** @param {Pick<import("./format.js").Run, "start" | "clock">} run */
  constructor({ start, clock }) {
    this.#positions = accumulate([0, ...clock.real]);
    this.#times = accumulate([start, ...clock.simulated]);
    this.#skips = clock.skips;
    this.duration = this.#positions[clock.real.length];
  }

  /** @param {number} position */
  timeAt(position) {
    return Math.round(interpolate(this.#positions, this.#times, lastUpTo(this.#positions, position), position));
  }

  /**
   * The time to draw. Skipped time was recorded only where each of its stretches begins and ends.
   *
   * @param {number} position
   */
  pictureAt(position) {
    const index = lastUpTo(this.#positions, position);
    return this.#skips[index] ? this.#times[index] : this.timeAt(position);
  }

  /**
   * The earliest position that shows `time`.
   *
   * @param {number} time
   */
  positionOf(time) {
    return interpolate(this.#times, this.#positions, lastUpTo(this.#times, time - 0.5), time);
  }
}

/**
 * @param {number[]} inputs
 * @param {number[]} outputs
 * @param {number} index The stretch that contains `input`. It may be just outside the arrays.
 * @param {number} input
 */
function interpolate(inputs, outputs, index, input) {
  if (index < 0 || index === inputs.length - 1) return outputs[Math.max(index, 0)];
  const fraction = (input - inputs[index]) / (inputs[index + 1] - inputs[index]);
  return outputs[index] + fraction * (outputs[index + 1] - outputs[index]);
}
