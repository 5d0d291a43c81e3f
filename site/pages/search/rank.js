// Answers a query with the best entries and a notice. It has no DOM, so Node can test it.
// See README.md.

import { Analyzer } from "./analyzer.js";
import { Corpus } from "./corpus.js";
import { Coverage } from "./coverage.js";
import { Names } from "./names.js";
import { QueryReader } from "./query.js";
import { snippet } from "./snippet.js";

/** @import { Entry, Index } from "./corpus.js" */
/** @import { Subject } from "./coverage.js" */
/** @import { Query } from "./query.js" */

const MAX_RESULTS = 10;
const SUGGESTIONS = 6;
/** How many entries are offered when none is known to answer. */
const MAX_NEAREST = 3;
/** A result needs this share of the best one's score. */
const MIN_SHARE = 0.4;
/** From this score on, the best entry usually answers the query. */
const GOOD_SCORE = 0.46;
/** From this score on, an entry may answer a query that also names an uncovered subject. */
const OVERRULES_SUBJECT = 0.52;
/** Beside a subject that the course leaves out, an entry below this score would only mislead. */
const NEAR_SCORE = 0.3;
/** A setting or an error that a longer question names has at most this many results above it. */
const MAX_ABOVE_NAMED = 2;

/** @type {Record<string, number>} an answer or a lesson helps more than a row of a table */
const KIND_WEIGHT = {
  question: 1,
  page: 0.92,
  section: 0.92,
  code: 0.7,
  term: 0.7,
  setting: 0.65,
  error: 0.6,
  example: 0.6,
  incident: 0.5,
  course: 0.5, // an answer of the course, in the manual's search
  command: 0.35,
  option: 0.35,
  expectation: 0.3,
};
/** For a term of the glossary, when the query is that term or asks what something is. */
const DEFINITION_WEIGHT = 1.05;
/** For example code, when the query asks for code. */
const CODE_WEIGHT = 1.1;
/** For a section that has no asks, such as an exercise or a detail of this site. */
const UNASKED_WEIGHT = 0.72;
/** How far a page is put ahead of its best section: only enough to decide the order. */
const PAGE_LEAD = 0.001;

export class Search {
  /** @param {Index} index */
  constructor(index) {
    /** @private */
    this.index = index;
    /** @private */
    this.analyzer = new Analyzer(index);
    /** @private */
    this.corpus = new Corpus(index, this.analyzer);
    /** @private */
    this.reader = new QueryReader(index, this.analyzer, this.corpus);
    /** @private */
    this.names = new Names(index.entries, this.analyzer);
    /** @private */
    this.coverage = new Coverage(index.uncovered, this.analyzer, this.corpus);
  }

  /**
   * Returns the best entries, each with a snippet, and the sentence to show above them.
   * @param {string} input
   */
  find(input) {
    const query = this.reader.read(input);
    const ranked = this.rank(query);
    const explaining = this.names.explaining(input);
    const named = this.names.rowOf(input, query);
    if (query.tokens.length === 0 && explaining.length === 0 && !named) return this.suggestions();

    const bestScore = ranked[0]?.score ?? 0;
    const isRecognised = explaining.length > 0 || named !== undefined;
    const confidence = isRecognised ? 1 : bestScore;
    const closest = ranked.slice(0, MAX_NEAREST).map((result) => result.closest);
    const mentioned = this.coverage.named(query);
    const isIncidental = confidence >= OVERRULES_SUBJECT && this.coverage.asksMore(query)
      && !mentioned?.see.includes(ranked[0]?.entry.href ?? "");
    const uncovered = (isIncidental ? undefined : mentioned)
      ?? this.coverage.asked(query, Math.max(confidence, ...closest))
      ?? this.coverage.hinted(query, confidence);

    const minScore = uncovered ? NEAR_SCORE : MIN_SHARE * bestScore;
    const matching = ranked.filter(({ score }) => score >= minScore).map(({ entry }) => entry);
    const touching = this.index.entries.filter(({ href }) => uncovered?.see.includes(href));
    const entries = [...new Set([...explaining, ...touching, ...matching])];
    if (named) {
      const position = named.isAlone ? explaining.length : MAX_ABOVE_NAMED;
      entries.splice(position, 0, named.row);
    }

    const isAnswered = confidence >= GOOD_SCORE && !uncovered;
    const shown = [...new Set(entries)].slice(0, isAnswered ? MAX_RESULTS : MAX_NEAREST);
    const found = shown.map((entry) =>
      ({ entry, snippet: snippet(entry, query, this.analyzer, this.corpus) }));
    const aside = mentioned ?? this.coverage.platform(query);
    const notice = this.notice(found.length, isAnswered, uncovered, aside);
    return { found, notice, isAnswered, uncovered };
  }

  /**
   * Offers some questions while the box is empty, or has only filler such as "why does".
   * @private
   */
  suggestions() {
    const questions = this.index.entries.filter(({ kind }) => kind === "question");
    const found = questions.slice(0, SUGGESTIONS).map((entry) => ({ entry, snippet: [] }));
    const notice = this.index.messages.suggestions ?? "";
    return { found, notice, isAnswered: true, uncovered: undefined };
  }

  /**
   * @private
   * @param {Query} query
   */
  rank(query) {
    const results = this.corpus.score(query.tokens)
      .map((result) => ({ ...result, score: result.score * weightOf(result.entry, query) }));
    // A query that only names a page's subject finds the page before any of its sections.
    for (const page of results.filter(({ entry }) => this.isPageAbout(entry, query))) {
      const sections = results.filter(({ entry }) =>
        entry.kind === "section" && entry.href.startsWith(`${page.entry.href}#`));
      page.score = Math.max(page.score, ...sections.map(({ score }) => score + PAGE_LEAD));
    }
    return results.sort((a, b) => b.score - a.score);
  }

  /**
   * Tells whether an entry is a page whose title has every term of a query.
   * @private
   * @param {Entry} entry
   * @param {Query} query
   */
  isPageAbout({ kind, title }, { tokens }) {
    if (kind !== "page") return false;
    const terms = this.analyzer.read(title).map(({ term }) => term);
    return tokens.every(({ term }) => terms.includes(term));
  }

  /**
   * @private
   * @param {number} count of the results
   * @param {boolean} isAnswered
   * @param {Subject | undefined} uncovered
   * @param {Subject | undefined} aside a subject that the query names, but is not about
   */
  notice(count, isAnswered, uncovered, aside) {
    const message = (/** @type {string} */ key) => this.index.messages[key] ?? "";
    if (uncovered) {
      // Any result may be the answer, so the plain denial stands only over an empty list.
      const sentence = count === 0 ? message("uncovered")
        : `${message("nearest")} ${message("maybe-uncovered")}`;
      return sentence.replace("{subject}", uncovered.name);
    }
    if (count === 0) return message("none");
    if (!isAnswered) return `${message("nearest")} ${message("unsure")}`;
    if (aside) return message("general").replace("{subject}", aside.name);
    return message(count === 1 ? "one" : "many").replace("{count}", String(count));
  }
}

/**
 * @param {Entry} entry
 * @param {Query} query
 */
function weightOf({ kind, title, asks }, query) {
  if (kind === "term") {
    const name = title.replace(/ \(.*/, "").toLowerCase();
    const typed = query.words.map(({ text }) => text).join(" ");
    const isWholeQuery = typed === name || typed === `${name}s`;
    if (isWholeQuery || query.asksForDefinition) return DEFINITION_WEIGHT;
  }
  if (kind === "code" && query.asksForCode) return CODE_WEIGHT;
  if (kind === "section" && !asks) return UNASKED_WEIGHT;
  return KIND_WEIGHT[kind] ?? 1;
}
