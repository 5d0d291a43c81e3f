// Turns what a reader has typed into the concepts to look for.

import { isThai, respell, splitThai, stem, wordsOf } from "./words.js";

/** @import { Corpus, Index, Phrase } from "./corpus.js" */

/**
 * @typedef {object} Concept
 * @property {Phrase} phrase as it was typed
 * @property {Phrase[]} others its synonyms
 * @property {number} weight
 * @property {boolean} [isBonus] an entry that lacks it is no worse for that
 */

const MAX_WORDS = 24;
const MAX_SYNONYM_WORDS = 6;
/** One that the course lacks is no typo: ACLs are not acks. */
const ACRONYM = /\b[A-Z]{3,4}s?\b/g;

/** @param {string[]} keys */
const phraseOf = (keys) => keys.join(keys.some(isThai) ? "" : " ");

export class QueryReader {
  /**
   * @param {Index} index
   * @param {Corpus} corpus
   */
  constructor({ synonyms, defining, ignored }, corpus) {
    const learn = (/** @type {string} */ text) =>
      phraseOf(wordsOf(text).map(({ word }) => isThai(word) ? word : corpus.learn(word)));
    /** @private */
    this.corpus = corpus;
    /** @private */
    this.ignored = new Set(ignored.map(learn));
    /** @private @type {Map<Phrase, Phrase[]>} */
    this.synonyms = new Map();
    for (const group of synonyms.map((texts) => texts.map(learn))) {
      for (const phrase of group) {
        this.synonyms.set(phrase, [...new Set([...this.synonyms.get(phrase) ?? [], ...group])]);
      }
    }
    // Loanwords are not in the browser's dictionary, which then cuts their neighbours wrongly too.
    const long = [...this.synonyms.keys()].filter((phrase) => /^[ก-๎]{5,}$/.test(phrase));
    /** @private */
    this.thaiPhrases = new RegExp(`(${long.sort((a, b) => b.length - a.length).join("|")})`);
    /** @private */
    this.defining = defining;
  }

  /** @param {string} query */
  asksForDefinition(query) {
    return this.defining.some((words) => query.toLowerCase().includes(words));
  }

  /**
   * @param {string} query
   * @returns {Concept[]}
   */
  read(query) {
    const text = respell(query).replace(/[a-z]+/gi, (name) => // such as the class of an exception
      this.corpus.knows(name.toLowerCase()) ? name : name.replace(/([a-z])([A-Z])/g, "$1 $2"));
    const words = wordsOf(text).flatMap(({ word }) => !isThai(word) ? word
      : word.split(this.thaiPhrases).flatMap((piece, i) => i % 2 ? piece : splitThai(piece)));
    const unfinished = /[a-z]$/i.test(query) ? words.length - 1 : -1;
    const acronyms = query.match(ACRONYM)?.map((word) => word.toLowerCase());
    const keys = words.slice(0, MAX_WORDS).map((word, i) =>
      acronyms?.includes(word) ? stem(word) : this.keyOf(word, i === unfinished));
    const concepts = [...this.pairs(keys), ...this.concepts(keys)];
    if (concepts.length === 0) return keys.map((phrase) => ({ phrase, others: [], weight: 1 }));
    concepts.sort((a, b) => a.weight - b.weight); // of two with one phrase, the later stays
    return [...new Map(concepts.map((concept) => [concept.phrase, concept])).values()];
  }

  /**
   * Counts the words that matter in a text of the corpus.
   * @param {string} text
   */
  length(text) {
    return wordsOf(text).flatMap(({ word }) => isThai(word) ? splitThai(word) : stem(word))
      .filter((key) => this.matters(key)).length;
  }

  /**
   * Returns a word's stem. An unknown word is taken for the start of a known one, or for a typo.
   * @private
   * @param {string} word
   * @param {boolean} isUnfinished
   */
  keyOf(word, isUnfinished) {
    const { corpus } = this;
    if (isThai(word)) return word;
    if (corpus.knows(word) || /\d/.test(word)) return stem(word);
    const completion = isUnfinished || word.length > 3 ? corpus.completion(word) : undefined;
    return completion ?? corpus.correction(word) ?? stem(word);
  }

  /**
   * Yields the longest phrases that have synonyms, and the other words that matter.
   * @private
   * @param {string[]} keys
   * @returns {Generator<Concept>}
   */
  *concepts(keys) {
    for (let rest = keys; rest.length > 0;) {
      // One word may stand inside a phrase: "read it again", "อ่านข้อมูลไม่ได้".
      const [first = "", second = "", ...others] = rest;
      const [whole, parted] = [this.longestListed(rest), this.longestListed([first, ...others])];
      const isParted = whole.length === 1 && parted.length > 1
        && this.synonyms.has(phraseOf(parted));
      const parts = isParted ? parted : whole;
      rest = isParted ? [second, ...rest.slice(parts.length + 1)] : rest.slice(parts.length);
      const phrase = phraseOf(parts);
      if (this.matters(phrase)) yield this.concept(phrase, 1);
      if (parts.length === 1 || isThai(phrase)) continue;
      for (const part of parts.filter((key) => this.matters(key))) {
        yield { ...this.concept(part, 0.3), isBonus: true };
      }
    }
  }

  /**
   * Returns the longest start of some words that has synonyms or is ignored, or else the first.
   * @private
   * @param {string[]} keys
   */
  longestListed(keys) {
    const isListed = (/** @type {Phrase} */ p) => this.synonyms.has(p) || this.ignored.has(p);
    const start = keys.slice(0, MAX_SYNONYM_WORDS);
    while (start.length > 1 && !isListed(phraseOf(start))) start.pop();
    return start;
  }

  /**
   * Yields the neighbouring words, which are worth more where they stand together.
   * @private
   * @param {string[]} keys
   * @returns {Generator<Concept>}
   */
  *pairs(keys) {
    for (let i = 2; i <= keys.length; i++) {
      const pair = keys.slice(i - 2, i);
      const phrase = phraseOf(pair);
      if (pair.every((key) => this.matters(key) && isThai(key) === isThai(phrase))
        && !this.synonyms.has(phrase)) yield { phrase, others: [], weight: 0.3, isBonus: true };
    }
  }

  /**
   * @private
   * @param {Phrase} phrase
   * @param {number} weight
   */
  concept(phrase, weight) {
    const group = this.synonyms.get(phrase) ?? [];
    return { phrase, weight, others: group.filter((other) => other !== phrase) };
  }

  /**
   * @private
   * @param {Phrase} phrase
   */
  matters(phrase) {
    // Two Thai letters are more often a piece of a loanword than a word, and occur everywhere.
    const isShort = phrase.length < (isThai(phrase) ? 3 : 2) && !/\d/.test(phrase);
    return !this.ignored.has(phrase) && (!isShort || this.synonyms.has(phrase));
  }
}
