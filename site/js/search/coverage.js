// Recognises the subjects that the course leaves out. Only a listed subject is ever named, because
// a word that is missing from the text proves nothing.

import { Phrases } from "./phrases.js";

/** @import { Analyzer } from "./analyzer.js" */
/** @import { Query } from "./query.js" */

/**
 * @typedef {object} Subject
 * @property {string} id
 * @property {string} name in the page's language
 * @property {string[]} words that always mean this subject
 * @property {string[]} hints that mean it only if no entry matches well
 * @property {string[]} see the links of the entries that touch on it
 */

/** The subject that a client's name, or a name from its API, hints at. */
const LIBRARY = "library";
/** An entry with this score is better evidence than a hint. */
const OVERRULES_HINT = 0.52;
/** People name their library in any kind of question, so that hint is the weakest. */
const OVERRULES_LIBRARY = 0.42;

export class Coverage {
  /**
   * @param {Subject[]} subjects
   * @param {Analyzer} analyzer
   */
  constructor(subjects, analyzer) {
    /** @private */
    this.subjects = subjects;
    /** @private @type {Phrases<Subject>} */
    this.hints = new Phrases();
    /** @private @type {Phrases<Subject>} */
    this.words = new Phrases();
    for (const subject of subjects) {
      for (const hint of subject.hints) this.hints.add(analyzer.words(hint), subject);
      for (const word of subject.words) this.words.add(unstemmed(analyzer.words(word)), subject);
    }
  }

  /**
   * Returns the subject that a query is about. Of several, the one that is listed first wins.
   * @param {Query} query
   * @param {number} confidence the score of the best entry
   */
  uncovered(query, confidence) {
    const named = this.words.findAll(unstemmed(query.typed));
    const subject = this.subjects.find((each) => named.includes(each));
    if (subject || confidence >= OVERRULES_HINT) return subject;
    const hinted = this.hints.findAll(query.typed).map(({ id }) => id);
    if (query.namesLibrary) hinted.push(LIBRARY);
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
