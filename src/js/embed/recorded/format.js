// Reads the `recording` attribute, which crates/output/src/embed/recorded writes. Pages keep their recordings for years,
// so a change that this file couldn't ignore needs a new version, and the old versions must stay readable.
//
// Times are simulated microseconds, except for the `real` column of the clock.

/**
 * @template T
 * @typedef {[number[], T[]]} Changes The time of each change, as the difference from the previous one, and the new values.
 */

/**
 * @typedef {string | any[]} Shape Text, or an SVG element as its tag, its attributes and its children.
 *
 * @typedef {object} Part One part of the picture.
 * @property {string} class
 * @property {Changes<number>} shape An index into the recording's shapes.
 * @property {Changes<string>} place The x and y of its origin.
 * @property {Changes<number[] | null>} gauge How long a timer has run at the time of the change, and its whole length.
 *
 * @typedef {object} Messages
 * @property {Changes<number>} flights When each flight starts, and the index of its motion.
 * @property {number[]} durations
 * @property {number[][]} motions A shape, 1 if it goes below the others, and the x and y at the start, middle and end.
 *
 * @typedef {[run: number, path: string, width: number]} Hotspot A clickable stroke, and the index of the run that it plays.
 *
 * @typedef {object} Layout
 * @property {number} width
 * @property {(Part | Messages)[]} parts From back to front.
 * @property {Changes<Hotspot[]>} [hotspots] Older recordings have none.
 *
 * @typedef {object} Run
 * @property {string} label The option's label, if the figure has choices.
 * @property {string} link The fragment that opens the run in the web app. It is empty for the element's own run.
 * @property {string} [description] Describes the poster of an option other than the default. Older recordings have none.
 * @property {string} title
 * @property {string} speed
 * @property {number} start
 * @property {number} poster The time to show if the figure doesn't play by itself.
 * @property {{ at: number, label: string } | null} button The run includes the press, at the time `at`.
 * @property {{ real: number[], simulated: number[], skips: number[] }} clock Stretches of constant speed: their lengths in
 *   real milliseconds and in simulated time, and 1 for those that skip idle time.
 * @property {Changes<[text: string, direction: string]>} captions
 * @property {Changes<{ event: string }[]>} status The events that describe the state, such as one for each leader.
 * @property {number} height
 * @property {Layout[]} stages The wide and the narrow layout.
 *
 * @typedef {object} Recording
 * @property {string} lang
 * @property {Record<"play" | "pause" | "replay" | "position", string> & { pictured?: string }} words
 * @property {(string | null)[]} range The `start` and `stop` attributes that it was made for.
 * @property {string} choices The label of the choices.
 * @property {number} default The index of the run to show first.
 * @property {Run[]} runs
 * @property {string} css See crates/render/src/recorded/style.rs.
 * @property {Shape[][]} shapes
 */

const VERSION = 1;

/**
 * @param {string} text
 * @returns {Promise<Recording>}
 */
export async function readRecording(text) {
  const [version, body] = text.trim().split(".");
  if (Number(version) > VERSION) throw new Error("{{page-embed-newer-recording}}");
  try {
    const bytes = Uint8Array.from(atob(body.replaceAll("-", "+").replaceAll("_", "/")), (byte) => byte.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
    return await new Response(reader).json();
  } catch {
    throw new Error("{{page-embed-damaged-recording}}");
  }
}

/**
 * @param {number[]} lengths
 * @param {number} [start]
 * @returns {number[]} The running totals.
 */
export function accumulate(lengths, start = 0) {
  return lengths.map((length) => (start += length));
}

/**
 * @param {number[]} sorted
 * @param {number} value
 * @returns {number} The index of the last number that is at most `value`, or -1.
 */
export function lastUpTo(sorted, value) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** @template T */
export class Track {
  /** @param {Changes<T>} changes */
  constructor([differences, values]) {
    this.times = accumulate(differences);
    this.values = values;
  }

  /**
   * @param {number} time
   * @returns {T | undefined}
   */
  at(time) {
    return this.values[lastUpTo(this.times, time)];
  }
}
