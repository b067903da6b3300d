// Repeatable random choices for the benchmark's inputs.
import { hash } from "node:crypto";

export class Random {
  #seed;
  #draws = 0;

  /** @param {number} seed */
  constructor(seed) {
    this.#seed = seed;
  }

  /**
   * @param {number} min
   * @param {number} max Inclusive.
   */
  integer(min, max) {
    return min + (hash("sha1", `${this.#seed} ${this.#draws++}`, "buffer").readUInt32LE() % (max - min + 1));
  }

  /**
   * @template Item
   * @param {Item[]} items
   */
  pick(items) {
    return items[this.integer(0, items.length - 1)];
  }
}
