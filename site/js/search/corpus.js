// The text of all entries, and where a phrase occurs in it. English is looked up by its stems. Thai
// is found as a substring, so a match does not depend on where a dictionary ends a word.

import { distance, isThai, stem, wordsOf } from "./words.js";

/**
 * What the build writes: see SearchEntry in scripts/site/page/searchindex.go.
 * @typedef {object} Entry
 * @property {string} kind
 * @property {string} href
 * @property {string} title
 * @property {string} [context]
 * @property {string} text
 * @property {string[]} [names]
 * @property {string[]} [hints]
 * @property {string[]} [logged]
 * @property {string} [script]
 */

/**
 * @typedef {object} Index
 * @property {Entry[]} entries
 * @property {string[][]} synonyms
 * @property {string[]} defining
 * @property {string[]} ignored
 * @property {string[] | null} [subjects]
 * @property {Record<string, string>} messages
 */

/** @typedef {string} Phrase Thai text, or English stems with spaces between them */

/**
 * The fields of BM25F: what a match in each is worth, and how much a long field discounts it.
 * @type {{ of: (entry: Entry) => string, weight: number, b: number }[]}
 */
const FIELDS = [
  { of: (entry) => entry.title, weight: 5, b: 0.3 },
  { of: (entry) => entry.names?.join(" ") ?? "", weight: 3, b: 0.3 },
  { of: (entry) => entry.hints?.join(" ") ?? "", weight: 2, b: 0.1 },
  { of: (entry) => entry.context ?? "", weight: 0.7, b: 0 },
  { of: (entry) => entry.text, weight: 0.8, b: 0.5 },
];

/** @typedef {{ entry: number, worth: number, isTitle: boolean, isText: boolean }} Field */

export class Corpus {
  /** @param {Entry[]} entries */
  constructor(entries) {
    /** @private @type {string[]} of all fields in a row, with "" after each field */
    this.stems = [];
    /** @private @type {Map<string, { at: number, field: Field }[]>} each stem's places */
    this.places = new Map();
    /** @private @type {{ text: string, field: Field }[]} the fields that have Thai */
    this.thai = [];
    /** @private @type {Map<string, string>} each English word's stem */
    this.vocabulary = new Map();
    for (const [i, { of, weight, b }] of FIELDS.entries()) {
      const texts = entries.map(of);
      const average = texts.join("").length / texts.filter(Boolean).length;
      texts.forEach((text, entry) => this.add(text, { entry, isTitle: i === 0,
        isText: i === FIELDS.length - 1, worth: weight / (1 - b + b * text.length / average) }));
    }
  }

  /**
   * @private
   * @param {string} text
   * @param {Field} field
   */
  add(text, field) {
    if (isThai(text)) this.thai.push({ text, field });
    for (const { word } of wordsOf(text)) {
      if (isThai(word)) {
        this.stems.push("");
        continue;
      }
      const key = this.learn(word);
      if (!this.places.has(key)) this.places.set(key, []);
      this.places.get(key)?.push({ at: this.stems.push(key) - 1, field });
    }
    this.stems.push("");
  }

  /**
   * Adds an English word to the vocabulary, and returns its stem.
   * @param {string} word
   */
  learn(word) {
    let key = this.vocabulary.get(word);
    if (key === undefined) this.vocabulary.set(word, key = stem(word));
    return key;
  }

  /**
   * Returns the field of each occurrence of a phrase.
   * @param {Phrase} phrase
   */
  find(phrase) {
    if (isThai(phrase)) {
      /** @type {Field[]} */
      const found = [];
      for (const { text, field } of this.thai) {
        for (let at = -1; (at = text.indexOf(phrase, at + 1)) >= 0;) found.push(field);
      }
      return found;
    }
    const [first = "", ...rest] = phrase.split(" ");
    return (this.places.get(first) ?? [])
      .filter(({ at }) => rest.every((key, i) => this.stems[at + 1 + i] === key))
      .map(({ field }) => field);
  }

  /** @param {string} word */
  knows(word) {
    return this.vocabulary.has(word) || this.places.has(stem(word));
  }

  /**
   * Returns the stem of the most frequent word that begins like this, if there is one.
   * @param {string} start
   */
  completion(start) {
    return this.mostFrequent((word) => word.startsWith(start));
  }

  /**
   * Returns the stem of the word that was most likely meant, if one is near.
   * @param {string} typed
   */
  correction(typed) {
    const most = typed.length < 4 ? 0 : typed.length < 8 ? 1 : 2;
    for (let limit = 1; limit <= most; limit++) {
      const best = this.mostFrequent((word) =>
        word[0] === typed[0] && distance(typed, word, limit) <= limit);
      if (best) return best;
    }
    return undefined;
  }

  /**
   * @private
   * @param {(word: string) => boolean} isWanted
   */
  mostFrequent(isWanted) {
    /** @type {Set<string>} */
    const found = new Set();
    this.vocabulary.forEach((key, word) => isWanted(word) && found.add(key));
    const count = (/** @type {string} */ key) => this.places.get(key)?.length ?? 0;
    return [...found].sort((a, b) => count(b) - count(a))[0];
  }
}
