// Reads what was typed: drops noise, translates other clients' names, and corrects typos.

import { Phrases } from "./phrases.js";
import { distance, respell, stem } from "./words.js";

/** @import { Analyzer, Token } from "./analyzer.js" */
/** @import { Corpus, Index } from "./corpus.js" */
/** @import { Word } from "./words.js" */

/**
 * @typedef {object} Query
 * @property {Word[]} typed every word, as it was typed
 * @property {Word[]} words without noise, clients and platforms, and with Java's names for things
 * @property {Token[]} tokens of those words
 * @property {boolean} asksForDefinition
 * @property {boolean} asksForCode it asks for an example, or names a client of the lessons
 * @property {boolean} hasApiName it has what looks like a name from a library's API
 */

/** Bounds the time that a pasted stack trace takes. */
const MAX_LENGTH = 400;

const NOISE = [
  /^\s*(?:\[[^\]]{0,40}\]\s*)+(?=\S)/g, // tags, such as [Question]
  /\bhttps?:\S+/g,
  /\bat [\w.$]+\([^)]*\)/g, // a frame of a stack trace
  /\b(?:org|com|java|io)\.(?:[a-z]+\.)+/g, // a Java package
  /\bv?\d+(?:[.:-][\dx]+)+/g, // a version, an address or a time
  /\b\d+ ---/g, // the process id that follows "ERROR" in Spring's log
];
/** A call, or a name in camelCase or snake_case. */
const API_NAME = /\w\(\)|\w::\w|[a-z][A-Z][a-z]|[a-z]_[a-z]/;
const CAMEL_CASE = /\b[A-Za-z][a-z]+[A-Z][A-Za-z]*/g;
/** A number after one of these words is a name. Any other number is the reader's own. */
const NUMBERED = new Set(["error", "code", "kip", "acks", "chapter", "ch", "บท", "บทที่"]);
/** With one of these, an error's number stands for its name. "Exit code 1" is none of Kafka's. */
const BEFORE_ERROR_CODE = ["error", "err", "error code", "error รหัส"];
/** "What is the best way to ..." has more terms than this, and wants no definition. */
const MAX_DEFINED_TERMS = 2;
/** A shorter unknown word is more often another word than a typo: ACLs are not acks. */
const MIN_TYPO_LENGTH = 5;
const MIN_LENGTH_FOR_TWO_TYPOS = 10;
/** @type {Word[]} replaces the name of a client that the lessons have code for */
const CLIENT = [];
const EXAMPLE = stem("example");

export class QueryReader {
  /**
   * @param {Index} index
   * @param {Analyzer} analyzer
   * @param {Corpus} corpus
   */
  constructor(index, analyzer, corpus) {
    /** @private */
    this.analyzer = analyzer;
    /** @private */
    this.corpus = corpus;
    /** @private */
    this.defining = index.defining;
    /** @private */
    this.vocabulary = vocabularyOf(index);
    /** @private */
    this.camelCaseNames = camelCaseNamesOf(index);
    /** @private @type {Phrases<Word[]>} a client or a platform is replaced by no words */
    this.replacements = new Phrases();
    const platforms = index.uncovered.flatMap((subject) => subject.platforms);
    for (const name of platforms) this.replacements.add(analyzer.words(name), []);
    for (const name of index.clients) this.replacements.add(analyzer.words(name), CLIENT);
    for (const [name = "", ...aliases] of index.aliases) {
      const javaName = analyzer.words(name);
      for (const alias of aliases) this.replacements.add(analyzer.words(alias), javaName);
    }
    for (const { code, title } of index.entries.filter((entry) => entry.code)) {
      for (const prefix of BEFORE_ERROR_CODE) {
        this.replacements.add(analyzer.words(`${prefix} ${code}`), analyzer.words(title));
      }
    }
  }

  /**
   * @param {string} input
   * @returns {Query}
   */
  read(input) {
    const text = respell(input.slice(0, MAX_LENGTH));
    const cleaned = NOISE.reduce((rest, noise) => rest.replace(noise, " "), text);
    const parts = this.replacements.split(this.analyzer.words(cleaned));
    const words = parts.flatMap((part) => part.value ?? part.words)
      .flatMap((word) => this.corrected(word, word.end === cleaned.length));
    const typed = this.analyzer.words(text);
    const tokens = withoutOwnNumbers(this.analyzer.tokens(words));
    const isDefining = this.defining.some((phrase) => text.toLowerCase().includes(phrase));
    const namesClient = parts.some(({ value }) => value === CLIENT);
    return {
      typed,
      words,
      // A client's name or a number is looked up if the query has nothing else.
      tokens: tokens.length > 0 ? tokens : this.analyzer.tokens(typed),
      asksForDefinition: isDefining && tokens.length <= MAX_DEFINED_TERMS,
      asksForCode: namesClient || tokens.some(({ term }) => term === EXAMPLE),
      hasApiName: API_NAME.test(cleaned),
    };
  }

  /**
   * Takes an unknown English word for a name without its capitals, for the start of a known word,
   * or for a typo.
   * @private
   * @param {Word} word
   * @param {boolean} isUnfinished
   * @returns {Word[]}
   */
  corrected(word, isUnfinished) {
    const isKnown = this.analyzer.tokens([word]).every(({ term }) => this.corpus.has(term));
    if (isKnown) return [word];
    const name = this.camelCaseNames.get(word.text);
    if (name) return this.analyzer.words(name);
    if (this.vocabulary.includes(word.text)) return [word];
    const completion = isUnfinished && this.vocabulary.find((each) => each.startsWith(word.text));
    const text = completion || this.nearest(word.text);
    return [{ ...word, text, stem: stem(text) }];
  }

  /**
   * @private
   * @param {string} typed
   */
  nearest(typed) {
    if (typed.length < MIN_TYPO_LENGTH) return typed;
    const limit = typed.length < MIN_LENGTH_FOR_TWO_TYPOS ? 1 : 2;
    const candidates = this.vocabulary.filter((word) => word[0] === typed[0]);
    return candidates.find((word) => distance(typed, word, limit) <= limit) ?? typed;
  }
}

/** @param {Token[]} tokens */
function withoutOwnNumbers(tokens) {
  return tokens.filter(({ term }, i) => {
    const before = tokens[i - 1]?.words[0]?.text ?? "";
    return !/^-?\d/.test(term) || NUMBERED.has(before);
  });
}

/**
 * Returns the English words that a reader is likely to mean, the most frequent first.
 * @param {Index} index
 */
function vocabularyOf({ entries, synonyms, uncovered }) {
  const headings = entries.flatMap(({ title, asks = [] }) => [title, ...asks]);
  const subjects = uncovered.flatMap(({ words, platforms, hints, asks }) =>
    [...words, ...platforms, ...hints, ...asks]);
  const text = [...headings, ...synonyms.flat(), ...subjects].join(" ").toLowerCase();
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const word of text.match(/[a-z]+/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]).map(([word]) => word);
}

/**
 * Returns names such as "WebAssembly", which are indexed as several words, by their lower case.
 * @param {Index} index
 */
function camelCaseNamesOf({ entries }) {
  const names = entries.flatMap(({ title, text }) => `${title} ${text}`.match(CAMEL_CASE) ?? []);
  return new Map(names.map((name) => [name.toLowerCase(), name]));
}
