// Recognises the subjects that the course leaves out. Only a listed subject is ever named, because
// a word that is missing from the text proves nothing.

import { phrasingOf } from "./corpus.js";
import { Phrases } from "./phrases.js";

/** @import { Analyzer } from "./analyzer.js" */
/** @import { Corpus } from "./corpus.js" */
/** @import { Query } from "./query.js" */

/**
 * @typedef {object} Subject
 * @property {string} id
 * @property {string} name in the page's language
 * @property {string[]} words that always mean this subject
 * @property {string[]} except longer phrases in which those words mean something else
 * @property {string[]} platforms that may only say where a question about Kafka arose
 * @property {string[]} hints that mean it only if no entry matches well
 * @property {string[]} asks questions about it that are made of the course's own words
 * @property {string[]} see the links of the entries that touch on it
 */

/** The subject that a name from an API hints at. */
const LIBRARY = "library";
/** An entry with this score is better evidence than a hint. */
const OVERRULES_HINT = 0.52;
/** People name their library in any kind of question, so that hint is the weakest. */
const OVERRULES_LIBRARY = 0.42;
/** How similar a query must be to one of a subject's asks. */
const MIN_SIMILARITY = 0.6;
/** The weight of about two terms. Less is only a detail of the named subject. */
const MIN_QUESTION_WEIGHT = 5;

export class Coverage {
  /**
   * @param {Subject[]} subjects
   * @param {Analyzer} analyzer
   * @param {Corpus} corpus
   */
  constructor(subjects, analyzer, corpus) {
    /** @private */
    this.corpus = corpus;
    /** @private */
    this.asks = new Map(subjects.map((subject) =>
      [subject, subject.asks.map((ask) => phrasingOf(analyzer.read(ask)))]));
    /** @private */
    this.subjects = subjects;
    /** @private @type {Phrases<Subject>} */
    this.hints = new Phrases();
    /** @private @type {Phrases<Subject>} */
    this.platforms = new Phrases();
    /** @private @type {Phrases<Subject | null>} an exception has no subject */
    this.words = new Phrases();
    for (const subject of subjects) {
      for (const hint of subject.hints) this.hints.add(analyzer.words(hint), subject);
      for (const word of subject.words) this.words.add(unstemmed(analyzer.words(word)), subject);
      for (const phrase of subject.except) this.words.add(unstemmed(analyzer.words(phrase)), null);
      for (const name of subject.platforms) this.platforms.add(analyzer.words(name), subject);
    }
  }

  /**
   * Returns the first subject that the query has a word of.
   * @param {Query} query
   */
  named(query) {
    const found = this.words.findAll(unstemmed(query.typed));
    return this.subjects.find((subject) => found.includes(subject));
  }

  /**
   * Tells whether a query has a question of its own beside the subject that it names, as in
   * "lag keeps growing but CPU is low".
   * @param {Query} query
   */
  asksMore(query) {
    const runs = [...this.words.split(unstemmed(query.typed))];
    const naming = runs.flatMap(({ words, value }) => value ? words.map(({ text }) => text) : []);
    const rest = query.tokens
      .filter(({ words }) => !words.some(({ text }) => naming.includes(text)));
    return this.corpus.weigh(new Set(rest.map(({ term }) => term))) >= MIN_QUESTION_WEIGHT;
  }

  /**
   * Returns the first subject that the query names a platform of.
   * @param {Query} query
   */
  platform(query) {
    const found = this.platforms.findAll(query.typed);
    return this.subjects.find((subject) => found.includes(subject));
  }

  /**
   * Returns the subject with an ask that is closer to the query than the course's answers are.
   * @param {Query} query
   * @param {number} closestAnswer the best score or similarity of an entry
   */
  asked(query, closestAnswer) {
    const phrasing = phrasingOf(query.tokens);
    let found;
    let best = Math.max(MIN_SIMILARITY, closestAnswer);
    for (const [subject, asks] of this.asks) {
      const similarity = this.corpus.closest(phrasing, asks);
      if (similarity <= best) continue;
      best = similarity;
      found = subject;
    }
    return found;
  }

  /**
   * Returns the first subject that the query hints at, unless an entry matches well.
   * @param {Query} query
   * @param {number} confidence the score of the best entry
   */
  hinted(query, confidence) {
    const platform = this.platform(query);
    if (platform && this.corpus.isVague(query.tokens)) return platform;
    if (confidence >= OVERRULES_HINT) return undefined;
    const hinted = this.hints.findAll(query.typed).map(({ id }) => id);
    if (platform) hinted.push(platform.id);
    if (query.hasApiName) hinted.push(LIBRARY);
    const first = this.subjects.find(({ id }) => hinted.includes(id));
    const isOverruled = first?.id === LIBRARY && confidence >= OVERRULES_LIBRARY;
    return isOverruled ? undefined : first;
  }
}

/**
 * Keeps every ending but the plural: a Kafka connection is not Kafka Connect.
 * @param {import("./words.js").Word[]} words
 */
function unstemmed(words) {
  return words.map((word) => ({ ...word, stem: word.text.replace(/(...)s$/, "$1") }));
}
