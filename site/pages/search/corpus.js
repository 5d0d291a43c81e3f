// The inverted index of all entries, and the score of each entry for the terms of a query.

import { detailsOf } from "./analyzer.js";

/** @import { Analyzer, Token } from "./analyzer.js" */
/** @import { Subject } from "./coverage.js" */

/**
 * What the build writes: see SearchEntry in scripts/site/page/searchindex.go.
 * @typedef {object} Entry
 * @property {string} kind
 * @property {string} href
 * @property {string} title
 * @property {string} [context]
 * @property {string} text
 * @property {string[]} [names]
 * @property {string} [code]
 * @property {string[]} [hints]
 * @property {string[]} [asks]
 * @property {string[]} [logged]
 * @property {string} [script]
 */

/**
 * @typedef {object} Index
 * @property {Entry[]} entries
 * @property {string[][]} synonyms
 * @property {string[][]} aliases
 * @property {string[]} defining
 * @property {string[]} ignored
 * @property {string[]} common
 * @property {string[]} clients
 * @property {Subject[]} uncovered
 * @property {Record<string, string>} messages
 */

/** @typedef {{ terms: Set<string>, details: Set<string> }} Phrasing a query, a title or an ask */

/** What one occurrence counts in each field of BM25F. */
const FIELD_WEIGHT = { title: 3, ask: 1.2, hint: 1.5, context: 0.6, text: 0.5 };
/** BM25's k1: the frequency at which a term has half its worth. */
const SATURATION = 1.5;
/** BM25's b: how much a long text is discounted. */
const LENGTH_DISCOUNT = 0.5;
/** For a pair of terms, or the very word that was typed. */
const DETAIL_WEIGHT = 0.25;
/** The weight of a term that no title or ask has. Such a word is rare here only by chance. */
const INCIDENTAL_WEIGHT = 3;
/** For all such terms together: the story around a question does not make its answer worse. */
const MAX_INCIDENTAL_WEIGHT = 6;
/** The weight of a word that any question may have, such as "message". */
const COMMON_WEIGHT = 1.4;
/** Keeps a term of one entry from weighing much more than a term of three. */
const RARITY_DAMPING = 3;
/** The part of a score that comes from the closest phrasing. The rest comes from BM25F. */
const PHRASING_SHARE = 0.5;
/** The weight of a query of about four terms. No entry has all the terms of a much longer one. */
const USUAL_QUERY_WEIGHT = 12;
/** The exponent by which the scores of a longer query are raised. */
const LENGTH_ALLOWANCE = 0.35;

export class Corpus {
  /**
   * @param {Index} index
   * @param {Analyzer} analyzer
   */
  constructor({ entries, common }, analyzer) {
    /** @private */
    this.analyzer = analyzer;
    /** @private @type {Map<string, Map<Entry, number>>} weighted counts of each term and detail */
    this.frequencies = new Map();
    /** @private @type {Map<Entry, Phrasing[]>} */
    this.phrasings = new Map();
    const incidents = entries.filter(({ kind }) => kind === "incident");
    const answers = entries.filter(({ kind }) => kind !== "incident");
    for (const entry of answers) this.addHeadings(entry);

    // The weights are fixed before the prose is added, because the shop's stories would make
    // a word such as "order" look worthless. An incident's title is such a story too.
    /** @private @type {Map<string, number>} inverse document frequencies */
    this.weights = new Map();
    for (const [term, { size }] of this.frequencies) {
      this.weights.set(term, Math.log(1 + answers.length / (size + RARITY_DAMPING)));
    }
    for (const { term } of common.flatMap((word) => analyzer.read(word))) {
      this.weights.set(term, COMMON_WEIGHT);
    }

    for (const entry of incidents) this.addHeadings(entry);
    const averageLength = sum(entries, ({ text }) => text.length) / entries.length;
    for (const entry of entries) {
      const discount = 1 - LENGTH_DISCOUNT + LENGTH_DISCOUNT * entry.text.length / averageLength;
      this.addProse(entry, entry.text, FIELD_WEIGHT.text / discount);
      this.addProse(entry, entry.context ?? "", FIELD_WEIGHT.context);
    }
  }

  /** @param {string} term */
  has(term) {
    return this.frequencies.has(term);
  }

  /**
   * Tells whether a query has only words that any question may have.
   * @param {{ term: string }[]} tokens
   */
  isVague(tokens) {
    return tokens.every(({ term }) => this.weigh([term]) <= COMMON_WEIGHT);
  }

  /**
   * Scores the entries that have any of a query's terms. A perfect match scores about 1.
   * @param {Token[]} tokens
   */
  score(tokens) {
    const query = phrasingOf(tokens);
    const queryWeight = this.weigh(query.terms);
    /** @type {Map<Entry, number>} */
    const bm25 = new Map();
    for (const key of [...query.terms, ...query.details]) {
      const weight = this.weigh([key]) * (query.terms.has(key) ? 1 : DETAIL_WEIGHT);
      for (const [entry, frequency] of this.frequencies.get(key) ?? []) {
        increase(bm25, entry, weight * frequency / (frequency + SATURATION));
      }
    }
    const allowance = Math.max(1, queryWeight / USUAL_QUERY_WEIGHT) ** LENGTH_ALLOWANCE;
    return Array.from(bm25, ([entry, total]) => {
      const closest = this.closest(query, this.phrasings.get(entry) ?? []);
      const score = PHRASING_SHARE * closest + (1 - PHRASING_SHARE) * total / queryWeight;
      return { entry, score: score * allowance, closest };
    });
  }

  /**
   * Returns the similarity of a query to the closest of some phrasings.
   * @param {Phrasing} query
   * @param {Phrasing[]} phrasings
   */
  closest(query, phrasings) {
    return Math.max(0, ...phrasings.map((each) => this.similarity(query, each)));
  }

  /**
   * Returns 1 for the same terms in the same order, and 0 if no term is shared.
   * @private
   * @param {Phrasing} query
   * @param {Phrasing} phrasing
   */
  similarity(query, phrasing) {
    const shared = this.weigh([...phrasing.terms].filter((term) => query.terms.has(term)));
    if (shared === 0) return 0;
    const ofQuery = shared / this.weigh(query.terms);
    const ofPhrasing = shared / this.weigh(phrasing.terms);
    const missing = [...phrasing.details].filter((detail) => !query.details.has(detail));
    const penalty = DETAIL_WEIGHT * missing.length / (phrasing.details.size + 1);
    // People add words of their own, so extra words in the query cost less than missing ones.
    return Math.sqrt(ofQuery) * ofPhrasing * (1 - penalty);
  }

  /**
   * Returns how much some terms say together. A rare term weighs more.
   * @param {Iterable<string>} terms
   */
  weigh(terms) {
    const incidental = sum(terms, (term) => this.weights.has(term) ? 0 : INCIDENTAL_WEIGHT);
    const known = sum(terms, (term) => this.weights.get(term) ?? 0);
    return known + Math.min(incidental, MAX_INCIDENTAL_WEIGHT);
  }

  /**
   * Adds the fields that say what an entry is about.
   * @private
   * @param {Entry} entry
   */
  addHeadings(entry) {
    const { title, names = [], asks = [], hints = [] } = entry;
    const phrasings = [];
    for (const text of [title, ...names]) phrasings.push(this.add(entry, text, FIELD_WEIGHT.title));
    for (const text of asks) phrasings.push(this.add(entry, text, FIELD_WEIGHT.ask));
    for (const text of hints) this.add(entry, text, FIELD_WEIGHT.hint);
    this.phrasings.set(entry, phrasings.map(phrasingOf));
  }

  /**
   * Counts a text's terms and details for an entry, and returns the text's tokens.
   * @private
   * @param {Entry} entry
   * @param {string} text
   * @param {number} weight
   */
  add(entry, text, weight) {
    const tokens = this.analyzer.read(text);
    for (const { term } of tokens) this.count(entry, term, weight);
    for (const detail of detailsOf(tokens)) this.count(entry, detail, weight);
    return tokens;
  }

  /**
   * Counts only the terms. The details of all the prose would make the index many times larger.
   * @private
   * @param {Entry} entry
   * @param {string} text
   * @param {number} weight
   */
  addProse(entry, text, weight) {
    for (const { term } of this.analyzer.read(text)) this.count(entry, term, weight);
  }

  /**
   * @private
   * @param {Entry} entry
   * @param {string} key a term or a detail
   * @param {number} weight
   */
  count(entry, key, weight) {
    const byEntry = this.frequencies.get(key) ?? new Map();
    increase(byEntry, entry, weight);
    this.frequencies.set(key, byEntry);
  }
}

/**
 * @param {Token[]} tokens
 * @returns {Phrasing}
 */
export function phrasingOf(tokens) {
  return { terms: new Set(tokens.map(({ term }) => term)), details: new Set(detailsOf(tokens)) };
}

/**
 * @param {Map<Entry, number>} totals
 * @param {Entry} entry
 * @param {number} amount
 */
function increase(totals, entry, amount) {
  totals.set(entry, (totals.get(entry) ?? 0) + amount);
}

/**
 * @template T
 * @param {Iterable<T>} items
 * @param {(item: T) => number} valueOf
 */
function sum(items, valueOf) {
  let total = 0;
  for (const item of items) total += valueOf(item);
  return total;
}
