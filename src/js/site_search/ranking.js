// Ranks passages by how much of the query their text covers, and by how close the query is to one of their headings.
// To make a passage easier to find, add a question to assets/site_search/questions.en.json rather than a rule here.
import MiniSearch from "minisearch";
import { Analyzer } from "./analyzer.js";
import { Dictionary } from "./dictionary.js";
import { languageRules } from "./languages.js";
import { interpret } from "./query.js";
import { Vocabulary } from "./vocabulary.js";

/**
 * @typedef {object} Passage
 * @property {string} kind A `Kind` of src/ui/features/site_search.rs.
 * @property {string} page The title of its page, or "" if that is the heading.
 * @property {string} heading
 * @property {string} text Plain text, with one paragraph per line.
 * @property {string[]} [aliases] Other ways to ask for it, which count like the heading.
 * @property {string} [unquoted] Text that is searched, but is never an excerpt or a link's target.
 * @property {string} url
 * @property {string} [group] Only the best passage of a group is a result. By default, the group is the URL.
 * @property {"heading" | "text"} [quote] What the link must quote with `find=` to open at the passage.
 * @property {boolean} [isDetail] Whether it makes sense only within its page, like a lesson's step.
 * @property {import("./controls.js").Control} [control] For an action on the Play page.
 *
 * @typedef {object} IndexFile
 * @property {string} language
 * @property {Passage[]} passages
 * @property {string} dictionary The language's real words, as encoded by `Dictionary`.
 * @property {Record<string, string>} labels The messages that suggestions.js shows.
 *
 * @typedef {object} Hit
 * @property {Passage} passage
 * @property {number} score
 * @property {Map<string, number>} terms The terms that matched, each with its importance.
 * @property {number} headingFit How close the query is to the heading or an alias, from 0 to about 1.
 *
 * @typedef {import("./query.js").Reading} Reading
 * @typedef {{ readings: Reading[], importance: number, strengths: Map<number, number> }} Word
 * @typedef {{ words: Word[], name?: Word, total: number, wording: Set<string>, title: string }} Query
 *   `total` is the importance of all its words, including those that no passage has.
 */

/** Text that was written to answer a question ranks above text that only shows the subject. */
const ANSWER_KINDS = new Set(["question", "follow_up", "design", "guide", "glossary", "lesson", "system", "incident"]);
const OTHER_KIND_WEIGHT = 0.78;
const DETAIL_WEIGHT = 0.78;
const WEAK_WORD_WEIGHT = 0.3;
/** The most that a heading adds to a score by having the query's terms, and by being worded like it. The text adds up to 1. */
const HEADING_WEIGHT = 0.7;
const WORDING_WEIGHT = 0.4;
/** Below 1, a heading's extra words cost less than the words that it lacks. */
const EXTRA_WORDS_EXPONENT = 0.7;
/** Added to each word's count, so that one incidental rare word can't outweigh the rest of a question. */
const COUNT_SMOOTHING = 10;
/** A query that is exactly a title finds that page first. */
const EXACT_BONUS = { title: 1.5, alias: 0.5 };
/** A query that names a real system is about that system, unless the name is as common as etcd. */
const MAX_NAME_PASSAGES = 60;
const WITHOUT_NAME_WEIGHT = 0.6;
const BM25 = { k: 1.2, b: 0.5, d: 0.5 };
/** The best passage matches well from this score on. */
const MIN_GOOD_SCORE = 0.62;
/** Passages that score less have too little to do with the query. */
const MIN_SCORE = 0.3;
const MAX_RESULTS = 12;
const MAX_WEAK_RESULTS = 3;
const INDEXING_SLICE_MS = 40;
const WARM_UP_QUERY = "leader";

export class Ranker {
  /** @type {Map<string, number>} How many passages have each term. */
  #counts = new Map();
  /** @type {{ headings: string[][], wordings: Set<string>[], titles: string[], all: string }[]} The terms of each passage. */
  #analyzed = [];
  #index = new MiniSearch({ fields: ["headings", "page", "text"], tokenize: (terms) => terms.split(" ") });
  #passages;
  #synonyms;
  #systemNames;
  #vocabulary;
  #weakTerms;

  /**
   * @private
   * @param {IndexFile} file
   */
  constructor({ language, passages, dictionary }) {
    const { synonyms, weakWords } = languageRules(language);
    this.analyzer = new Analyzer(language);
    this.#passages = passages;
    this.#weakTerms = new Set(this.analyzer.terms(weakWords));
    this.#synonyms = synonyms.map((list) => list.split(",").map((phrase) => this.analyzer.terms(phrase)));
    const systems = passages.filter(({ kind, aliases }) => kind === "system" && aliases);
    this.#systemNames = new Set(systems.map(({ heading }) => this.analyzer.terms(heading)[0]));
    this.#vocabulary = new Vocabulary(new Dictionary(dictionary), this.analyzer, language);
  }

  /**
   * Indexes the passages. That takes about a second on a slow phone, so it pauses to let the browser handle input.
   *
   * @param {IndexFile} file
   */
  static async create(file) {
    await nextTask();
    const ranker = new Ranker(file);
    let pauseAt = 0;
    for (const [id, passage] of file.passages.entries()) {
      if (performance.now() >= pauseAt) {
        await nextTask();
        pauseAt = performance.now() + INDEXING_SLICE_MS;
      }
      ranker.#add(passage, id);
    }
    const { synonyms, weakWords } = languageRules(file.language);
    ranker.#vocabulary.add([...synonyms, weakWords]);
    // The first query is the slowest, because the browser has yet to compile the code. It gets a task of its own.
    await nextTask();
    ranker.rank(WARM_UP_QUERY);
    await nextTask();
    return ranker;
  }

  /**
   * @param {string} query
   * @returns {{ hits: Hit[], missing: string[], corrected: string[], isWeak: boolean }}
   */
  rank(query) {
    const {
      words: readings,
      unknown,
      missing,
      corrected,
    } = interpret(query, this.analyzer, this.#vocabulary, this.#synonyms);
    const words = readings.map((word) => this.#match(word));
    const total = sum(words.map(({ importance }) => importance)) + unknown.length * this.#rarity(0);
    // "How does Vitess work?" isn't answered by a passage that only has "work".
    const subjects = words.filter(({ readings }) => unknown.length === 0 || !this.#weakTerms.has(readings[0].terms[0]));
    const ids = new Set(subjects.flatMap(({ strengths }) => [...strengths.keys()]));
    const name = words.find(
      ({ readings, strengths }) =>
        strengths.size <= MAX_NAME_PASSAGES && readings.some(({ terms }) => this.#systemNames.has(terms[0])),
    );
    const parsed = { words, name, total, wording: this.analyzer.wording(query), title: bare(query) };
    const groups = new Set();
    const hits = [...ids]
      .map((id) => this.#score(id, parsed))
      .filter(({ score }) => score >= MIN_SCORE)
      .sort((a, b) => b.score - a.score)
      .filter(({ passage: { group, url } }) => !groups.has(group ?? url) && groups.add(group ?? url));
    const isFoundTerm = words.length === 1 && unknown.length === 0 && hits.length > 0;
    const isGood = isFoundTerm || hits[0]?.score >= MIN_GOOD_SCORE;
    const isWeak = missing.length > 0 || (total > 0 && !isGood);
    const best = hits
      .slice(0, isWeak ? MAX_WEAK_RESULTS : MAX_RESULTS)
      .map(({ id, found, ...hit }) => ({ ...hit, terms: matchesIn(this.#analyzed[id].all, found).terms }));
    return { hits: best, missing, corrected, isWeak };
  }

  /**
   * @param {Passage} passage
   * @param {number} id
   */
  #add({ heading, aliases = [], page, text, unquoted = "", isDetail }, id) {
    const names = [heading, ...aliases];
    const headings = names.map((words) => this.analyzer.terms(words));
    const fields = {
      headings: headings.flat().join(" "),
      page: this.analyzer.terms(page).join(" "),
      text: this.analyzer.terms(`${text}\n${unquoted}`).join(" "),
    };
    const all = Object.values(fields).join(" ");
    this.#index.add({ id, ...fields });
    this.#vocabulary.add([page, heading, text, unquoted, ...aliases]);
    this.#analyzed.push({
      headings,
      all,
      titles: isDetail ? [] : names.map(bare),
      wordings: names.map((words) => this.analyzer.wording(words)),
    });
    for (const term of new Set(all.split(" "))) this.#counts.set(term, (this.#counts.get(term) ?? 0) + 1);
  }

  /** @param {number} count How many passages have a word. */
  #rarity(count) {
    return Math.log(1 + this.#passages.length / (count + COUNT_SMOOTHING));
  }

  /**
   * @param {string} term
   * @param {number} count
   */
  #importance(term, count = this.#counts.get(term) ?? 0) {
    return this.#rarity(count) * (this.#weakTerms.has(term) ? WEAK_WORD_WEIGHT : 1);
  }

  /**
   * @param {Reading[]} readings One word of the query.
   * @returns {Word} With how strongly each passage has its best reading, from 0 to 1.
   */
  #match(readings) {
    /** @type {Map<number, number>} */
    const strengths = new Map();
    for (const { terms, weight } of readings) {
      const found = this.#index
        .search(terms.join(" "), { combineWith: "AND", bm25: BM25 })
        .filter(({ id }) => terms.length === 1 || hasPhrase(this.#analyzed[id].all, terms));
      // BM25 includes rarity, which `importance` accounts for. MiniSearch also multiplies by the number of terms.
      const typical = terms.length * sum(terms.map((term) => this.#rarity(this.#counts.get(term) ?? 0)));
      for (const { id, score } of found) {
        strengths.set(id, Math.max(strengths.get(id) ?? 0, (weight * score) / (score + typical)));
      }
    }
    return { readings, strengths, importance: this.#importance(readings[0].terms[0], strengths.size) };
  }

  /**
   * @param {number} id
   * @param {Query} query
   * @returns {Omit<Hit, "terms"> & { id: number, found: Word[] }} With the words of the query that the passage has.
   */
  #score(id, { words, name, total, wording, title }) {
    const passage = this.#passages[id];
    const { headings, wordings, titles } = this.#analyzed[id];
    const found = words.filter(({ strengths }) => strengths.has(id));
    const coverage = sum(found.map(({ importance, strengths }) => importance * Number(strengths.get(id)))) / total;
    const weigh = (/** @type {string[]} */ terms) => sum(terms.map((term) => this.#importance(term)));
    const fits = headings.map((heading, index) => {
      const { terms, value } = matchesIn(heading.join(" "), found);
      if (value === 0) return 0;
      const shareOfHeading = weigh(heading.filter((term) => terms.has(term))) / weigh(heading);
      const termFit = (value / total) * shareOfHeading ** EXTRA_WORDS_EXPONENT;
      return HEADING_WEIGHT * termFit + WORDING_WEIGHT * diceSimilarity(wording, wordings[index]);
    });
    const headingFit = Math.max(...fits);
    let weight = ANSWER_KINDS.has(passage.kind) ? 1 : OTHER_KIND_WEIGHT;
    if (passage.isDetail) weight *= DETAIL_WEIGHT;
    if (name && !found.includes(name)) weight *= WITHOUT_NAME_WEIGHT;
    const exact = titles.indexOf(title);
    const score = weight * (coverage + headingFit) + (exact < 0 ? 0 : EXACT_BONUS[exact === 0 ? "title" : "alias"]);
    return { id, passage, score, found, headingFit };
  }
}

/**
 * @param {string} text Terms, separated by spaces.
 * @param {Word[]} words
 * @returns {{ terms: Hit["terms"], value: number }} The terms of the words that `text` has, and what they count together.
 */
function matchesIn(text, words) {
  const terms = new Map();
  let value = 0;
  for (const { readings, importance } of words) {
    const reading = readings.find(({ terms }) => hasPhrase(text, terms));
    if (!reading) continue;
    value += importance * reading.weight;
    for (const term of reading.terms) terms.set(term, importance * reading.weight);
  }
  return { terms, value };
}

/** @type {(text: string, terms: string[]) => boolean} */
const hasPhrase = (text, terms) => ` ${text} `.includes(` ${terms.join(" ")} `);

/** @type {(a: Set<string>, b: Set<string>) => number} */
const diceSimilarity = (a, b) => (2 * [...a].filter((item) => b.has(item)).length) / (a.size + b.size);

/** @param {string} text */
const bare = (text) => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
