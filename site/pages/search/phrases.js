// Finds listed phrases among words. Spaces, punctuation, case and endings make no difference, so
// "group.id", "GroupId" and "group ids" are one phrase.

/** @import { Word } from "./words.js" */

/** @template T */
export class Phrases {
  constructor() {
    /** @private @type {Map<string, T>} by a phrase's stems, joined */
    this.values = new Map();
    /** @private @type {Set<string>} every start of those keys */
    this.prefixes = new Set();
  }

  /**
   * @param {Word[]} phrase
   * @param {T} value
   */
  add(phrase, value) {
    const key = phrase.map(({ stem }) => stem).join("");
    this.values.set(key, value);
    for (let length = 1; length <= key.length; length++) this.prefixes.add(key.slice(0, length));
  }

  /**
   * Cuts words into the longest listed phrases, and single words that have no value.
   * @param {Word[]} words
   */
  split(words) {
    const parts = [];
    let from = 0;
    while (from < words.length) {
      const part = this.longestAt(words, from);
      parts.push(part);
      from += part.words.length;
    }
    return parts;
  }

  /**
   * Returns the values of the phrases that occur.
   * @param {Word[]} words
   * @returns {T[]}
   */
  findAll(words) {
    return this.split(words).flatMap(({ value }) => value === undefined ? [] : [value]);
  }

  /**
   * @private
   * @param {Word[]} words
   * @param {number} from
   */
  longestAt(words, from) {
    let key = "";
    let end = from + 1;
    let value;
    for (let i = from; i < words.length; i++) {
      key += words[i]?.stem;
      if (!this.prefixes.has(key)) break;
      if (!this.values.has(key)) continue;
      value = this.values.get(key);
      end = i + 1;
    }
    return { words: words.slice(from, end), value };
  }
}
