// Ranks the entries for a query, by BM25F. It has no DOM, so Node can test and time it.

import { Corpus } from "./corpus.js";
import { gapOf } from "./coverage.js";
import { QueryReader } from "./query.js";
import { snippet } from "./snippet.js";

/** @import { Field, Index } from "./corpus.js" */
/** @import { Concept } from "./query.js" */

/** Bounds the time that a pasted stack trace takes. */
const MAX_QUERY = 400;
const MAX_RESULTS = 10;
/** A result needs this share of the best one's score. */
const MIN_SHARE = 0.15;
/** BM25's k1: the frequency at which a concept has half its worth. */
const SATURATION = 2;
const SYNONYM_WEIGHT = 0.85;
/** For a word that no title or table has: in a text this short, it is rare only by chance. */
const INCIDENTAL_WEIGHT = 0.6;
/** For an entry whose name the query spells out, as in max.poll.interval.ms. */
const NAMED_WEIGHT = 4;

/** @type {Record<string, number>} an answer or a lesson helps more than a row of a table */
const KIND_WEIGHT = { question: 1.4, term: 0.85, example: 0.75, command: 0.7, error: 0.6,
  option: 0.6, expectation: 0.4 };
const DEFINITION_WEIGHT = 1.5;

/** An option, a setting, a constant, or a class without its package. */
const IDENTIFIER = /--[a-z-]+|\b(?:[A-Z][a-z]+){2,}|[A-Z_.]{5,}\b|[a-z]+(?:[._][a-z]+)+/g;

/**
 * Spells a name so that NOT_COORDINATOR and NotCoordinatorException are the same.
 * @param {string} name
 */
const nameKey = (name) => name.toLowerCase().replace(/[._]|exception$/g, "");

export class Search {
  /** @param {Index} index */
  constructor(index) {
    /** @private */
    this.corpus = new Corpus(index.entries);
    /** @private */
    this.reader = new QueryReader(index, this.corpus);
    /** @private */
    this.subjects = index.subjects ?? [];
    /** @private */
    this.entries = index.entries.map((entry) => ({ entry,
      names: [entry.title, ...entry.names ?? []].map(nameKey),
      titleLength: this.reader.length(entry.title) || 1 }));
  }

  /**
   * Returns the best entries, each with a snippet of its text, and what the course lacks.
   * @param {string} typed
   */
  find(typed) {
    const query = typed.slice(0, MAX_QUERY);
    const asked = this.reader.read(query);
    const named = new Set(query.match(IDENTIFIER)?.map(nameKey));
    const isNamed = (/** @type {string[]} */ names) => names.some((name) => named.has(name));
    const explaining = this.explaining(typed);
    const gap = explaining.length > 0 || this.entries.some(({ names }) => isNamed(names)) ? null
      : gapOf(this.corpus, this.subjects, query, asked);
    const concepts = gap?.concepts ?? asked;
    const scores = this.scores(concepts);
    const weights = this.reader.asksForDefinition(query)
      ? { ...KIND_WEIGHT, term: DEFINITION_WEIGHT } : KIND_WEIGHT;
    const ranked = this.entries.map(({ entry, names }, i) => ({ entry,
      score: (scores[i] ?? 0) * (weights[entry.kind] ?? 1)
        * (isNamed(names) ? NAMED_WEIGHT : 1) }))
      .sort((a, b) => b.score - a.score).slice(0, MAX_RESULTS);
    const least = MIN_SHARE * (ranked[0]?.score ?? 0);
    const best = ranked.filter(({ score }) => score > least).map(({ entry }) => entry);
    const found = [...new Set([...explaining, ...best])].slice(0, MAX_RESULTS)
      .map((entry) => ({ entry, snippet: snippet(entry, concepts) }));
    return { found, gap };
  }

  /**
   * Returns the entries that explain a pasted message. Ranking would miss them: most words of a
   * log line are the reader's own, and a stack trace has its cause at the end.
   * @private
   * @param {string} pasted
   */
  explaining(pasted) {
    const text = pasted.toLowerCase().replace(/\s+/g, " ");
    return this.entries.map(({ entry }) => entry)
      .filter(({ logged }) => logged?.some((piece) => text.includes(piece.toLowerCase())));
  }

  /**
   * Returns each entry's score. It rises with how much of the query the entry has, and doubles if
   * its title says the same as the query.
   * @private
   * @param {Concept[]} concepts
   */
  scores(concepts) {
    const totals = this.entries.map(({ titleLength }) =>
      ({ score: 0, covered: 0, inTitle: 0, titleWords: 0, titleLength }));
    let whole = Number.EPSILON;
    for (const { phrase, others, weight, isBonus } of concepts) {
      const own = this.corpus.find(phrase);
      const all = own.concat(...others.map((other) => this.corpus.find(other)));
      const [typed, any] = [frequencies(own), frequencies(all)];
      const titles = new Set(all.filter(({ isTitle }) => isTitle).map(({ entry }) => entry));
      const isIncidental = others.length === 0 && all.every(({ isText }) => isText);
      const idf = this.idf(any.size) * (isIncidental ? INCIDENTAL_WEIGHT : 1);
      // An everyday word that happens to be rare here must not outweigh the term that it means.
      const typedIDF = Math.min(this.idf(typed.size), 1.3 * idf);
      const share = isBonus || any.size === 0 ? 0 : idf;
      whole += share;
      for (const [i, frequency] of any) {
        const total = totals[i];
        if (!total) continue;
        total.score += weight * Math.max(typedIDF * saturated(typed.get(i) ?? 0),
          SYNONYM_WEIGHT * idf * saturated(frequency));
        total.covered += share;
        if (share === 0 || !titles.has(i)) continue;
        total.inTitle += share;
        total.titleWords += phrase.split(" ").length;
      }
    }
    return totals.map(({ score, covered, inTitle, titleWords, titleLength }) =>
      score * (0.3 + 0.7 * covered / whole)
        * (1 + inTitle / whole * Math.min(1, titleWords / titleLength)));
  }

  /**
   * @private
   * @param {number} count of the entries that have a concept
   */
  idf(count) {
    return Math.log(1 + (this.entries.length - count + 0.5) / (count + 0.5));
  }
}

/**
 * Sums the worth of some occurrences for each entry.
 * @param {Field[]} found
 */
function frequencies(found) {
  /** @type {Map<number, number>} */
  const byEntry = new Map();
  for (const { entry, worth } of found) byEntry.set(entry, (byEntry.get(entry) ?? 0) + worth);
  return byEntry;
}

/** @param {number} frequency */
const saturated = (frequency) => frequency / (frequency + SATURATION);
