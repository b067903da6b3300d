// Interprets a query: each word becomes the terms that may stand for it.

/**
 * @typedef {import("./analyzer.js").Analyzer} Analyzer
 * @typedef {import("./vocabulary.js").Vocabulary} Vocabulary
 * @typedef {{ word: string, term: string, guesses: string[] }} Word
 * @typedef {{ terms: string[], weight: number }} Reading Consecutive terms, and how much a match of them counts.
 *
 * @typedef {object} Interpretation
 * @property {Reading[][]} words The readings of each word, starting with the most literal one.
 * @property {string[]} unknown The words that no passage has, apart from filler.
 * @property {string[]} missing Those of them that aren't in the dictionary either, such as a product's name.
 * @property {string[]} corrected The words that replace typos.
 */

/** No passage has a longer word, so there is nothing to guess. */
const MAX_WORD_LENGTH = 40;
const GUESS_WEIGHT = 0.9;
const SYNONYM_WEIGHT = 0.85;

/**
 * @param {string} query
 * @param {Analyzer} analyzer
 * @param {Vocabulary} vocabulary
 * @param {string[][][]} synonyms Groups of phrases, each as its terms.
 * @returns {Interpretation}
 */
export function interpret(query, analyzer, vocabulary, synonyms) {
  const { words, ...notes } = readWords(query.normalize(), analyzer, vocabulary);
  const readings = words.map(({ term, guesses }) => [
    { terms: [term], weight: 1 },
    ...guesses.map((guessed) => ({ terms: [guessed], weight: GUESS_WEIGHT })),
  ]);
  const offer = (/** @type {number} */ start, /** @type {number} */ length, /** @type {Reading} */ reading) =>
    readings.slice(start, start + length).forEach((list) => list.push(reading));
  words.forEach(({ word }, start) => {
    // "pre vote" is PreVote.
    const joined = words[start + 1] && analyzer.term(word + words[start + 1].word);
    if (joined && vocabulary.has(joined)) offer(start, 2, { terms: [joined], weight: 1 });
    for (const phrases of synonyms) {
      const typed = phrases.find((phrase) => phrase.every((term, offset) => words[start + offset]?.term === term));
      if (!typed) continue;
      const others = phrases.filter((terms) => terms !== typed).map((terms) => ({ terms, weight: SYNONYM_WEIGHT }));
      for (const other of others) offer(start, typed.length, other);
    }
  });
  // A word that is repeated counts once.
  const distinct = readings.filter(
    (_, position) => words.findIndex(({ term }) => term === words[position].term) === position,
  );
  return { words: distinct, ...notes };
}

/**
 * @param {string} query
 * @param {Analyzer} analyzer
 * @param {Vocabulary} vocabulary
 * @returns {{ words: Word[], missing: string[], unknown: string[], corrected: string[] }}
 */
function readWords(query, analyzer, vocabulary) {
  const tokens = analyzer.tokens(query).filter(({ word }) => word.length <= MAX_WORD_LENGTH);
  const unknown = new Set();
  const missing = new Set();
  const corrected = new Set();
  const words = tokens.flatMap(({ word, term, start }, position) => {
    if (vocabulary.has(term)) return { word, term, guesses: [] };
    // In "mongo db", the second half belongs to the first.
    if (position > 0 && vocabulary.has(analyzer.term(tokens[position - 1].word + word))) return [];
    const mayBeUnfinished = start + word.length === query.length;
    const { found, isTypo } = vocabulary.guess(word, mayBeUnfinished);
    const [guessed, ...guesses] = new Set(found.map((other) => analyzer.term(other)));
    if (isTypo) corrected.add(found[0]);
    if (guessed) return { word, term: guessed, guesses };
    const parts = vocabulary.split(word);
    if (parts.length === 0 && !vocabulary.isFiller(word, mayBeUnfinished)) {
      unknown.add(word);
      if (vocabulary.looksLikeName(word)) missing.add(word);
    }
    return parts.map((part) => ({ word: part, term: part, guesses: [] }));
  });
  return { words, missing: [...missing], unknown: [...unknown], corrected: [...corrected] };
}
