// Ranks passages. MiniSearch scores each word with BM25, and this combines those scores for whole questions.
import MiniSearch from "minisearch";
import { Analyzer, SENTENCE_BREAK, otherHeadings, searchedText } from "./analyzer.js";
import { languageRules } from "./languages.js";
import { order } from "./ordering.js";
import { interpret } from "./query.js";
import { Vocabulary } from "./vocabulary.js";

/**
 * @typedef {object} Passage
 * @property {string} kind A `Kind` of src/ui/features/site_search.rs.
 * @property {string} page The title of its page, or "" if that is the heading.
 * @property {string} heading
 * @property {string} text Plain text, with one paragraph per line.
 * @property {string} [prompt] Other forms of the heading's question. They are searched like the text, but never quoted.
 * @property {string} url
 * @property {string} [group] Only the best passage of a group is a result. By default, the group is the URL.
 * @property {"heading" | "text"} [quote] What the link must quote with `find=` to open at the passage.
 * @property {number} [weight] Replaces the weight of its kind.
 * @property {import("./controls.js").Control} [control] For an action on the Play page.
 * @property {boolean} [introduces] Whether this part of a lesson suits a beginner's question.
 * @property {string[]} [compares] The algorithms that the passage compares.
 * @property {string[]} [names] For a glossary term, its forms and what other systems call it.
 *
 * @typedef {object} IndexFile
 * @property {string} language
 * @property {Passage[]} passages
 * @property {string[]} properNames Words such as Patroni, in lowercase.
 * @property {Record<string, string>} labels The messages that suggestions.js shows.
 * @property {string} index The MiniSearch index as JSON.
 *
 * @typedef {Map<string, number>} MatchedTerms The terms that matched a query, each with its importance.
 * @typedef {{ passage: Passage, score: number, terms: MatchedTerms, headingShare: number, headingFit: number, coverage: number }} Hit
 * @typedef {{ score: number, weight: number, terms: string[] }} WordMatch
 */

const FIELD_BOOSTS = { heading: 1, page: 0.5, text: 1 };
/** Text that was written to answer a question ranks above text that only shows the subject. */
const KIND_WEIGHTS = new Map([
  ["question", 1.2],
  ["guide", 1.3],
  ["glossary", 1.2],
  ["lesson", 1.1],
  ["scenario", 0.8],
  ["exercise", 0.7],
  ["rule", 0.9],
  ["action", 0.8],
]);
const WEAK_WORD_WEIGHT = 0.3;
const EVERYDAY_SYNONYM_WEIGHT = 0.8;
/** The glossary also lists concepts that are only close. */
const GLOSSARY_SYNONYM_WEIGHT = 0.5;
/** The most that a score gains if neighboring words stay together, if one sentence has all words, and if the heading is the query. */
const WORD_PAIR_BONUS = 0.5;
const ONE_SENTENCE_BONUS = 1;
const HEADING_BONUS = 1;
/** How much more an action counts if the query asks how to do something. */
const HOW_TO_BOOST = 3;
/** A query that names a system is about that system, unless the name is as common as Raft. */
const MAX_NAME_PASSAGES = 60;
const WITHOUT_NAME_FACTOR = 0.3;
const OWN_PAGE_BOOST = 1.6;
/** A basic question has at most this many words that count, and the guide or the glossary's names have them all. */
const MAX_BASIC_WORDS = 5;
/** How many results are offered if they leave out a word that matches nothing. */
const MAX_PARTIAL_RESULTS = 3;

export class Ranker {
  /** @type {Map<number, { headings: string[][], sentences: string[], all: string }>} */
  #analyzed = new Map();
  #basicTerms;
  #comparison;
  #howTo;
  #index;
  #passages;
  #properNames;
  #subjects;
  #synonyms;
  #vocabulary;
  #weakTerms;

  /** @param {IndexFile} file */
  constructor({ language, passages, properNames, index }) {
    this.analyzer = new Analyzer(language);
    this.#passages = passages;
    this.#index = MiniSearch.loadJSON(index, this.analyzer.indexOptions());
    const group = (/** @type {string[]} */ phrases, /** @type {number} */ weight) => ({
      phrases: phrases.map((phrase) => this.analyzer.terms(phrase)).filter((terms) => terms.length > 0),
      weight,
    });
    const { comparison, howTo, subjects, synonyms, weakWords } = languageRules(language);
    this.#howTo = howTo;
    this.#comparison = comparison;
    this.#properNames = new Set(properNames.map((name) => this.analyzer.term(name)));
    const basicText = (/** @type {Passage} */ { kind, heading, text, prompt = "", names = [] }) =>
      kind === "guide" ? `${heading} ${text} ${prompt}` : names.join(" ");
    this.#basicTerms = new Set(this.analyzer.terms(passages.map(basicText).join(" ")));
    this.#weakTerms = new Set(this.analyzer.terms(weakWords));
    this.#subjects = subjects.map((phrase) => this.analyzer.terms(phrase).join());
    this.#synonyms = [
      ...synonyms.map((list) => group(list.split(","), EVERYDAY_SYNONYM_WEIGHT)),
      ...passages.flatMap(({ names }) => (names ? group(names, GLOSSARY_SYNONYM_WEIGHT) : [])),
    ];
    const texts = passages.flatMap(({ page, heading, text, prompt = "", names = [] }) => [
      page,
      heading,
      text,
      prompt,
      ...names,
    ]);
    this.#vocabulary = new Vocabulary([...texts, ...synonyms, weakWords], this.analyzer, language);
  }

  /**
   * @param {string} query
   * @returns {{ hits: Hit[], missing: string[], corrected: string[] }}
   */
  rank(query) {
    const {
      words: readings,
      phrases,
      skipped,
      missing,
      corrected,
    } = interpret(query, this.analyzer, this.#vocabulary, this.#synonyms);
    const phrase = readings.map(([{ terms }]) => terms).join();
    const subjects = this.#subjects.filter((subject) => `,${phrase},`.includes(`,${subject},`));
    const weakTerms = new Set([...this.#weakTerms, ...subjects.flatMap((subject) => [subject, ...subject.split(",")])]);
    const words = [...readings, ...phrases]
      .map((word) => this.#match(word, weakTerms.has(word[0].terms.join()) ? WEAK_WORD_WEIGHT : 1))
      .filter(({ matches }) => matches.size > 0);
    const ids = new Set(words.flatMap(({ matches }) => [...matches.keys()]));
    const hits = [...ids].map((id) => this.#score(id, words));
    const strong = readings.filter(([{ terms }]) => !weakTerms.has(terms[0]));
    const isName = (/** @type {import("./query.js").Reading} */ { terms }) => this.#properNames.has(terms.join(" "));
    const named = strong
      .filter((word) => word.some(isName) && (isName(word[0]) || !this.#basicTerms.has(word[0].terms[0])))
      .map((word) => this.#match(word, 1).matches)
      .filter(({ size }) => size > 0 && size <= MAX_NAME_PASSAGES);
    const asksHowTo = this.#howTo.test(query);
    [...ids].forEach((id, position) => {
      const hit = hits[position];
      if (named.length > 0 && !named.some((matches) => matches.has(id))) hit.score *= WITHOUT_NAME_FACTOR;
      const title =
        hit.passage.kind === "system" ? this.analyzer.terms(`${hit.passage.page} ${hit.passage.heading}`) : [];
      if (title.some((term) => this.#properNames.has(term) && hit.terms.has(term))) hit.score *= OWN_PAGE_BOOST;
      if (asksHowTo && hit.passage.kind === "action") hit.score *= 1 + (HOW_TO_BOOST - 1) * hit.coverage ** 2;
    });
    // A query that is just a name for a glossary term gets its definition first.
    const best = Math.max(...hits.map(({ score }) => score));
    for (const hit of hits) {
      const isDefinition = hit.passage.names?.some((name) => this.analyzer.terms(name).join() === phrase);
      if (isDefinition) Object.assign(hit, { score: Math.max(hit.score, best * 0.99), coverage: 1, headingFit: 1 });
    }
    const comparison = hits.find(({ passage }) => this.#asksToCompare(passage, query, strong));
    if (comparison) comparison.score = best * 1.01;
    const isBasic =
      !comparison &&
      strong.length <= MAX_BASIC_WORDS &&
      strong.every((word) => word.some(({ terms }) => terms.every((term) => this.#basicTerms.has(term))));
    const ordered = order(hits, { isBasic, namesRule: /(^|,)\p{L}-\d/u.test(phrase) });
    // In a question about one system, an unknown word is probably one of its features.
    if (named.length > 0) missing.push(...skipped);
    if (missing.length === 0) return { hits: ordered, missing, corrected };
    return { hits: strong.length > 0 ? ordered.slice(0, MAX_PARTIAL_RESULTS) : [], missing, corrected };
  }

  /**
   * Whether a query is only about choosing among the algorithms that `passage` compares.
   *
   * @param {Passage} passage
   * @param {string} query
   * @param {import("./query.js").Reading[][]} words The words that count.
   */
  #asksToCompare({ compares }, query, words) {
    if (!compares || !this.#comparison) return false;
    const { ofNamed, ofAll, otherWords } = this.#comparison;
    const ignored = this.analyzer.terms(otherWords);
    const algorithms = this.analyzer.terms(compares.join(" "));
    const terms = words.flatMap(([{ terms }]) => terms).filter((term) => !ignored.includes(term));
    const isComparison = terms.length > 2 || (terms.length === 2 ? ofNamed : ofAll).test(query);
    return isComparison && terms.every((term) => algorithms.includes(term));
  }

  /**
   * @param {import("./query.js").Reading[]} readings One word of the query.
   * @param {number} strength
   * @returns {{ importance: number, matches: Map<number, WordMatch> }} Its best reading in each passage.
   */
  #match(readings, strength) {
    /** @type {Map<number, WordMatch>} */
    const matches = new Map();
    let typedRarity = 0;
    for (const { terms, weight } of readings) {
      const phrase = terms.join(" ");
      const found = this.#index
        .search(phrase, { boost: FIELD_BOOSTS, combineWith: "AND" })
        .filter(({ id }) => terms.length === 1 || this.#terms(id).all.includes(` ${phrase} `));
      if (found.length === 0) continue;
      const rarity = Math.log(1 + this.#passages.length / found.length);
      typedRarity ||= rarity;
      // A rare synonym must not count for more than the word that was typed.
      const scale = (strength * weight * Math.min(1, typedRarity / rarity)) / terms.length ** 2;
      for (const { id, score } of found) {
        if (score * scale > (matches.get(id)?.score ?? 0)) matches.set(id, { score: score * scale, weight, terms });
      }
    }
    return { importance: strength * typedRarity, matches };
  }

  /**
   * @param {number} id
   * @param {{ importance: number, matches: Map<number, WordMatch> }[]} words
   * @returns {Hit}
   */
  #score(id, words) {
    const passage = this.#passages[id];
    const { headings, sentences, all } = this.#terms(id);
    const matches = words.flatMap(({ importance, matches }, position) => {
      const match = matches.get(id);
      return match ? { ...match, position, value: importance * match.weight } : [];
    });
    const terms = new Map(matches.flatMap(({ terms, value }) => terms.map((term) => [term, value])));
    const total = words.reduce((sum, { importance }) => sum + importance, 0);
    const shareOfQuery = (/** @type {typeof matches} */ some) =>
      some.reduce((sum, { value }) => sum + value, 0) / total;
    const shareIn = (/** @type {string} */ sentence) =>
      shareOfQuery(matches.filter(({ terms }) => sentence.includes(` ${terms.join(" ")} `)));
    const shareOf = (/** @type {string[]} */ heading) =>
      heading.filter((term) => terms.has(term)).length / Math.max(heading.length, 1);
    const headingShare = shareOf(headings[0]);
    const headingFit = Math.max(...headings.map((heading) => shareOf(heading) * shareIn(` ${heading.join(" ")} `)));
    const pairs = matches.slice(1).filter((next, index) => {
      const { position, terms } = matches[index];
      return next.position === position + 1 && all.includes(` ${terms.at(-1)} ${next.terms[0]} `);
    });
    const factors = [
      matches.reduce((sum, { score }) => sum + score, 0),
      Math.sqrt(shareOfQuery(matches)),
      1 + ONE_SENTENCE_BONUS * Math.max(...sentences.map(shareIn)),
      1 + HEADING_BONUS * headingFit,
      1 + (WORD_PAIR_BONUS * pairs.length) / Math.max(words.length - 1, 1),
      passage.weight ?? KIND_WEIGHTS.get(passage.kind) ?? 1,
    ];
    const score = factors.reduce((product, factor) => product * factor);
    return { passage, score, terms, headingShare, headingFit, coverage: shareOfQuery(matches) };
  }

  /** @param {number} id */
  #terms(id) {
    let terms = this.#analyzed.get(id);
    if (!terms) {
      const heading = this.analyzer.terms(this.#passages[id].heading);
      const text = searchedText(this.#passages[id])
        .split(SENTENCE_BREAK)
        .map((sentence) => this.analyzer.terms(sentence));
      const sentences = [heading, ...text].map((sentence) => ` ${sentence.join(" ")} `);
      const questions = otherHeadings(this.#passages[id]).map((other) => this.analyzer.terms(other));
      terms = { headings: [heading, ...questions], sentences, all: sentences.join("") };
      this.#analyzed.set(id, terms);
    }
    return terms;
  }
}
