// Turns a ranked passage into a result: an excerpt with the matching words marked, and a link that opens there.
import { SENTENCE_BREAK } from "./analyzer.js";

/**
 * @typedef {import("./analyzer.js").Analyzer} Analyzer
 * @typedef {import("./ranking.js").Hit} Hit
 * @typedef {[text: string, isMatch: boolean][]} MarkedText
 * @typedef {{ kind: string, page: string, heading: MarkedText, excerpt: MarkedText, url: string | null, control?: string, definition?: string }} Result
 */

const EXCERPT_LENGTH = 260;
const QUOTE_LENGTH = 60;
/** If the query fits a heading this well, it asks the heading's question, and the answer starts at the top. */
const SAME_QUESTION_FIT = 0.3;

/**
 * @param {Hit} hit
 * @param {Analyzer} analyzer
 * @param {boolean} hasPage Whether the passage's page can be opened. If not, the result shows the whole passage.
 * @returns {Result}
 */
export function toResult({ passage, terms, headingFit }, analyzer, hasPage) {
  const { kind, page, heading, text, url, quote, control } = passage;
  const sentences = text.split(SENTENCE_BREAK);
  const best = headingFit >= SAME_QUESTION_FIT ? 0 : bestSentence(sentences, terms, analyzer);
  const start = best > 0 && analyzer.refersBack.test(sentences[best]) ? best - 1 : best;
  const excerpt = hasPage ? excerptAround(sentences, start, best) : sentences.join(" ");
  const opensAtTop = best === 0 && quote === "text" && ["question", "design"].includes(kind);
  const quoted =
    quote && !opensAtTop && (quote === "heading" ? heading : sentences[start]).slice(0, QUOTE_LENGTH).trim();
  const link = quoted ? `${url}${url.includes("?") ? "&" : "?"}find=${encodeURIComponent(quoted)}` : url;
  const mark = (/** @type {string} */ words) => markTerms(words, terms, analyzer);
  return {
    kind,
    page,
    heading: mark(heading),
    excerpt: mark(excerpt),
    url: hasPage ? link : null,
    control: control && JSON.stringify(control),
    definition: kind === "glossary" ? sentences[0] : undefined,
  };
}

/**
 * @param {string[]} sentences
 * @param {Hit["terms"]} terms
 * @param {Analyzer} analyzer
 * @returns {number} The index of the first sentence that matches best.
 */
function bestSentence(sentences, terms, analyzer) {
  const scores = sentences.map((sentence) =>
    [...new Set(analyzer.terms(sentence))].reduce((sum, term) => sum + (terms.get(term) ?? 0), 0),
  );
  return scores.indexOf(Math.max(...scores));
}

/**
 * @param {string[]} sentences
 * @param {number} start
 * @param {number} best
 * @returns {string} The sentences from `start` to `best`, and as many of the following ones as fit.
 */
function excerptAround(sentences, start, best) {
  let excerpt = sentences.slice(start, best + 1).join(" ");
  for (const sentence of sentences.slice(best + 1)) {
    const isFull = excerpt.length > EXCERPT_LENGTH / 3 && excerpt.length + sentence.length > EXCERPT_LENGTH;
    if (isFull) break;
    excerpt += ` ${sentence}`;
  }
  return excerpt;
}

/**
 * @param {string} text
 * @param {Hit["terms"]} terms
 * @param {Analyzer} analyzer
 * @returns {MarkedText}
 */
function markTerms(text, terms, analyzer) {
  /** @type {MarkedText} */
  const pieces = [];
  let end = 0;
  for (const { term, word, start } of analyzer.tokens(text)) {
    if (!terms.has(term)) continue;
    pieces.push([text.slice(end, start), false], [word, true]);
    end = start + word.length;
  }
  pieces.push([text.slice(end), false]);
  return pieces.filter(([piece]) => piece);
}
