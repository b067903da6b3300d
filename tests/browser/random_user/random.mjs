// Seeded random choices.
import { createHash } from "node:crypto";

export class Random {
  #count = 0;

  /** `seed` is any text. */
  constructor(seed) {
    this.seed = seed;
  }

  /** A number that is at least 0 and less than 1. */
  fraction() {
    this.#count += 1;
    return createHash("sha256").update(`${this.seed}:${this.#count}`).digest().readUInt32BE() / 2 ** 32;
  }

  below = (limit) => Math.floor(this.fraction() * limit);
  chance = (probability) => this.fraction() < probability;
  pick = (list) => list[this.below(list.length)];
}

/** Expands a list such as "1,2,7-9". */
export function parseSeeds(list) {
  return list.split(",").flatMap((part) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(part.trim()) ?? [];
    const length = last - first + 1;
    if (!(length > 0)) throw new Error(`"${list}" is not a list of seeds such as 1,2,7-9.`);
    return Array.from({ length }, (_, index) => Number(first) + index);
  });
}
