// Turns text into search terms. The build and the browser must do this in the same way.
import { languageRules } from "./languages.js";

/** A rule ID such as R-5b, "no-op", or a word with its contraction. */
const WORD = /\b\p{L}-\d+[a-z]?\b|\bno-op\b|[\p{L}\p{N}]+(?:['’]\p{L}+)?/giu;

export const SENTENCE_BREAK = /\n|(?<=[.?!][”“"]?) (?=[\p{Lu}“„…])/u;

/** @typedef {{ term: string, word: string, start: number }} Token */

export class Analyzer {
  /** @type {Map<string, string>} */
  #terms = new Map();
  #stem;
  #stopWords;

  /** @param {string} language */
  constructor(language) {
    const { stem, stopWords, refersBack } = languageRules(language);
    this.refersBack = refersBack;
    this.#stem = stem;
    this.#stopWords = new Set(stopWords.split(/\s+/));
  }

  /**
   * @param {string} word
   * @returns {string} Its stem, or "" for a stop word.
   */
  term(word) {
    let term = this.#terms.get(word);
    if (term === undefined) {
      const lower = word.toLowerCase().replace("’", "'");
      const bare = lower.replace(/'.*|-(?=op)/, "");
      if (this.#stopWords.has(lower) || this.#stopWords.has(bare)) term = "";
      else term = /\d/.test(bare) ? bare : this.#stem(bare);
      this.#terms.set(word, term);
    }
    return term;
  }

  /**
   * @param {string} text
   * @returns {Token[]} Without stop words.
   */
  tokens(text) {
    const tokens = [...text.matchAll(WORD)].map(({ 0: word, index }) => ({
      term: this.term(word),
      word,
      start: index,
    }));
    return tokens.filter(({ term }) => term);
  }

  /**
   * @param {string} text
   * @returns {Set<string>} Its words and pairs of neighboring words. Stop words count, since "why" and "how" ask different things.
   */
  wording(text) {
    const words = this.words(text).map((word) => this.term(word) || word.toLowerCase());
    return new Set([...words, ...words.slice(1).map((word, index) => `${words[index]} ${word}`)]);
  }

  /**
   * @param {string} text
   * @returns {string[]}
   */
  words(text) {
    return text.match(WORD) ?? [];
  }

  /** @param {string} text */
  terms(text) {
    return this.words(text)
      .map((word) => this.term(word))
      .filter(Boolean);
  }
}
