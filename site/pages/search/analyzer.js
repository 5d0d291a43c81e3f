// Turns text into terms, in the same way for the course and for a query. Filler words have no term.
// All words of one meaning, English or Thai, have the same term.

import { Phrases } from "./phrases.js";
import { splitThai, wordsOf } from "./words.js";

/** @import { Index } from "./corpus.js" */
/** @import { Word } from "./words.js" */

/**
 * @typedef {object} Token
 * @property {string} term
 * @property {Word[]} words that the term stands for
 */

/** A shorter Thai phrase may be a piece of another word. */
const LONG_THAI = /^[ก-๎]{6,}$/;

export class Analyzer {
  /** @param {Index} index */
  constructor({ synonyms, ignored }) {
    // Loanwords are not in the browser's dictionary, which then cuts their neighbours wrongly too.
    const longThai = [...synonyms.flat(), ...ignored].filter((phrase) => LONG_THAI.test(phrase));
    longThai.sort((a, b) => b.length - a.length);
    /** @private */
    this.listedThai = new RegExp(`(${longThai.join("|") || "$^"})`);
    /** @private @type {Phrases<string[]>} the terms of each listed phrase */
    this.meanings = new Phrases();
    for (const phrase of ignored) this.meanings.add(this.words(phrase), []);
    for (const [meaning = "", ...others] of synonyms) {
      const terms = this.read(meaning).map(({ term }) => term);
      for (const phrase of others) this.meanings.add(this.words(phrase), terms);
    }
  }

  /** @param {string} text */
  words(text) {
    return wordsOf(text, (run) => {
      const pieces = run.split(this.listedThai); // every second piece is a listed phrase
      return pieces.flatMap((piece, i) => i % 2 === 1 ? piece : splitThai(piece));
    });
  }

  /**
   * @param {Word[]} allWords
   * @returns {Token[]}
   */
  tokens(allWords) {
    const tokens = [];
    for (const { words, value } of this.meanings.split(allWords)) {
      const terms = value ?? words.map(({ stem }) => stem).filter((stem) => !/^\D$/.test(stem));
      for (const term of terms) tokens.push({ term, words });
    }
    return tokens;
  }

  /** @param {string} text */
  read(text) {
    return this.tokens(this.words(text));
  }
}

/**
 * Returns what makes a match closer than its terms alone: the pairs of neighbouring terms, and the
 * very words that were used for a term.
 * @param {Token[]} tokens
 */
export function detailsOf(tokens) {
  const details = [];
  let previous = "";
  for (const { term, words } of tokens) {
    const written = words.map(({ stem }) => stem).join("");
    if (written !== term) details.push(`"${written}"`);
    if (previous) details.push(`${previous} ${term}`);
    previous = term;
  }
  return details;
}
