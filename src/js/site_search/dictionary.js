// Tells a language's real words from typos and names. It is a Bloom filter of their stems, which is about half the size
// of the compressed list. It has every stem that was added, and mistakes about 1 in 120 other strings for one.

const BITS_PER_TERM = 10;
const HASH_COUNT = 7;

export class Dictionary {
  /** One character for each byte. */
  #bytes;

  /** @param {string} encoded The result of `encode`. */
  constructor(encoded) {
    this.#bytes = atob(encoded);
  }

  /**
   * @param {Set<string>} terms
   * @returns {string} Base64.
   */
  static encode(terms) {
    const bytes = new Uint8Array(Math.ceil((terms.size * BITS_PER_TERM) / 8));
    for (const term of terms) {
      for (const bit of bitsOf(term, bytes.length * 8)) bytes[bit >> 3] |= 1 << (bit & 7);
    }
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  }

  /** @param {string} term */
  has(term) {
    return bitsOf(term, this.#bytes.length * 8).every((bit) => this.#bytes.charCodeAt(bit >> 3) & (1 << (bit & 7)));
  }
}

/**
 * @param {string} term
 * @param {number} bitCount
 * @returns {number[]} One position for each seed of a multiply-and-shift hash.
 */
function bitsOf(term, bitCount) {
  return Array.from({ length: HASH_COUNT }, (_, seed) => {
    let hash = Math.imul(seed + 1, 0x9e3779b9);
    for (const character of term) {
      hash = Math.imul(hash ^ character.charCodeAt(0), 0x5bd1e995);
      hash ^= hash >>> 15;
    }
    return (hash >>> 0) % bitCount;
  });
}
