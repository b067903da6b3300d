// The words of all passages, for making sense of a word in a query that is not among them.
import SearchableMap from "minisearch/SearchableMap";
import { EVERYDAY_WORDS, OTHER_SYSTEMS } from "./everyday_words.js";
import { languageRules } from "./languages.js";

const MAX_GUESSES = 5;
const MIN_COMPOUND_PART = 4;
const MIN_COMPOUND_ENDING = 6;

export class Vocabulary {
  /** @type {Map<string, number>} How often each word occurs. */
  #counts = new Map();
  /** @type {SearchableMap<boolean>} The same words, for completions and typos. */
  #words = new SearchableMap();
  /** @type {SearchableMap<boolean>} Stop words and everyday words. */
  #fillers = new SearchableMap();
  #otherSystems = new Set(OTHER_SYSTEMS.split(/\s+/));
  #analyzer;
  #dictionary;
  #everydayTerms;
  #rules;
  /** Every term in the order of the texts, each between spaces. */
  #sequence = " ";
  /** @type {Set<string>} */
  #terms = new Set();

  /**
   * @param {import("./dictionary.js").Dictionary} dictionary
   * @param {import("./analyzer.js").Analyzer} analyzer
   * @param {string} language
   */
  constructor(dictionary, analyzer, language) {
    this.#dictionary = dictionary;
    this.#analyzer = analyzer;
    this.#rules = languageRules(language);
    const everyday = EVERYDAY_WORDS[language] ?? EVERYDAY_WORDS.en;
    this.#everydayTerms = new Set(analyzer.terms(everyday));
    for (const word of `${this.#rules.stopWords} ${everyday}`.split(/\s+/)) this.#fillers.set(word, true);
  }

  /** @param {string[]} texts */
  add(texts) {
    const terms = [];
    for (const word of this.#analyzer.words(texts.join("\n").toLowerCase())) {
      const term = this.#analyzer.term(word);
      if (!term) continue;
      const count = this.#counts.get(word) ?? 0;
      if (count === 0) {
        this.#words.set(word, true);
        this.#terms.add(term);
      }
      this.#counts.set(word, count + 1);
      terms.push(term);
    }
    if (terms.length > 0) this.#sequence += `${terms.join(" ")} `;
  }

  /** @param {string} term */
  has(term) {
    return this.#terms.has(term);
  }

  /**
   * @param {string} typed
   * @param {boolean} mayBeUnfinished
   * @returns {{ found: string[], isTypo: boolean }} The words that it may be the start of or a typo for, the most common first.
   */
  guess(typed, mayBeUnfinished) {
    const word = typed.toLowerCase();
    const byCount = (/** @type {string[]} */ words) =>
      words.sort((a, b) => Number(this.#counts.get(b)) - Number(this.#counts.get(a))).slice(0, MAX_GUESSES);
    if (this.#otherSystems.has(word) || this.isRealWord(word)) return { found: [], isTypo: false };
    const completions = mayBeUnfinished && word.length >= 3 ? [...this.#words.atPrefix(word).keys()] : [];
    // A name such as TiDB or Neo4j is not a typo.
    const isName = /\p{Ll}\p{Lu}+$|\d/u.test(typed);
    if (completions.length > 0 || isName) return { found: byCount(completions), isTypo: false };
    const found = byCount(similarWords(word, this.#words));
    return { found, isTypo: found.length > 0 };
  }

  /**
   * @param {string} word Such as "splitbrain" or "Leaderwahl".
   * @returns {string[]} The terms of its parts, or none.
   */
  split(word) {
    if (this.#otherSystems.has(word.toLowerCase()) || this.#isEveryday(word.toLowerCase())) return [];
    const capitals = [...word.matchAll(/(?<=\p{Ll})\p{Lu}/gu)].map(({ index }) => index);
    if (capitals.length > 0) {
      const parts = this.#analyzer.terms(word.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, " "));
      // An identifier such as electionTimeout starts in lowercase, and a product's name doesn't.
      const isKnown = /^\p{Ll}/u.test(word) ? parts.every((part) => this.has(part)) : this.#hasPhrase(parts);
      return isKnown ? parts : [];
    }
    for (let at = word.length - MIN_COMPOUND_PART; at >= MIN_COMPOUND_PART; at--) {
      const parts = [word.slice(0, at), word.slice(at)].map((part) => this.#analyzer.term(part));
      if (!parts.every((part) => this.has(part))) continue;
      if (this.#rules.formsCompounds || this.#hasPhrase(parts)) return parts;
    }
    // The last part of a compound says what kind of thing it is: a Stromausfall is an Ausfall.
    const endings = [...word].map((_, at) => word.slice(at)).slice(3, 1 - MIN_COMPOUND_ENDING);
    const ending = this.#rules.formsCompounds && endings.find((part) => this.#counts.has(part));
    return ending ? [this.#analyzer.term(ending)] : [];
  }

  /**
   * Whether a word that no passage has can't be what the query is about.
   *
   * @param {string} typed
   * @param {boolean} mayBeUnfinished
   */
  isFiller(typed, mayBeUnfinished) {
    const word = typed.toLowerCase();
    if (this.#otherSystems.has(word)) return false;
    const isQuantityOrNode = /^n?\d/.test(word);
    if (word.length < 3 || isQuantityOrNode || this.#isEveryday(word)) return true;
    if (this.isRealWord(word)) return false;
    return (mayBeUnfinished && this.#fillers.atPrefix(word).size > 0) || similarWords(word, this.#fillers).length > 0;
  }

  /** @param {string} typed */
  isRealWord(typed) {
    const word = typed.toLowerCase();
    if (this.#otherSystems.has(word)) return false;
    return this.#isEveryday(word) || this.#dictionary.has(this.#analyzer.term(word));
  }

  /** @param {string} typed A word that no passage has. */
  looksLikeName(typed) {
    return !this.isRealWord(typed) && !this.#rules.inflected?.test(typed);
  }

  /** @param {string} word In lowercase. */
  #isEveryday(word) {
    return this.#everydayTerms.has(this.#analyzer.term(word)) || swaps(word).some((other) => this.#isStopWord(other));
  }

  /** @param {string} word */
  #isStopWord(word) {
    return this.#analyzer.term(word) === "";
  }

  /** @param {string[]} terms */
  #hasPhrase(terms) {
    return this.#sequence.includes(` ${terms.join(" ")} `);
  }
}

/** @param {string} word Returns it with each pair of neighboring letters swapped. */
function swaps(word) {
  return [...word].slice(1).map((letter, at) => word.slice(0, at) + letter + word[at] + word.slice(at + 2));
}

/**
 * @param {string} word
 * @param {SearchableMap<unknown>} words
 * @returns {string[]} Those that it may be a typo for.
 */
function similarWords(word, words) {
  if (word.length < 4) return [];
  // A different first letter, or a second edit, too often makes it another word that the dictionary lacks.
  const close = [...words.fuzzyGet(word, 1).keys()].filter((found) => found[0] === word[0]);
  // As an edit distance, two swapped letters would count twice.
  return [...swaps(word).filter((swapped) => words.has(swapped)), ...close];
}
