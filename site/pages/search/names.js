// Finds the entries that a query names: a setting, an error, a command, or a pasted log line.

import { Phrases } from "./phrases.js";

/** @import { Analyzer } from "./analyzer.js" */
/** @import { Entry } from "./corpus.js" */
/** @import { Query } from "./query.js" */

const KAFKA_KINDS = ["setting", "error"];
const SCRIPT_KINDS = ["command", "option", "expectation"];

export class Names {
  /**
   * @param {Entry[]} entries
   * @param {Analyzer} analyzer
   */
  constructor(entries, analyzer) {
    /** @private */
    this.entries = entries;
    /** @private */
    this.analyzer = analyzer;
    /** @private */
    this.rows = [...KAFKA_KINDS, ...SCRIPT_KINDS]
      .flatMap((kind) => entries.filter((entry) => entry.kind === kind));
    /** @private @type {Phrases<Entry>} Kafka's names of more than one word */
    this.phrases = new Phrases();
    for (const row of this.rows.filter(({ kind }) => KAFKA_KINDS.includes(kind))) {
      for (const name of namesOf(row)) {
        const words = analyzer.words(name.replace(/Exception$/, ""));
        if (words.length > 1) this.phrases.add(words, row);
      }
    }
  }

  /**
   * Returns the entries that explain a pasted message. Ranking would miss them: most words of a
   * log line are the reader's own, and a stack trace has its cause at the end.
   * @param {string} input
   */
  explaining(input) {
    const text = input.toLowerCase().replace(/\s+/g, " ");
    const isPasted = (/** @type {string} */ piece) => text.includes(piece.toLowerCase());
    return this.entries.filter(({ logged }) => logged?.some(isPasted));
  }

  /**
   * Returns the row of the reference that a query names, and whether that row is all it asks for.
   * @param {string} input
   * @param {Query} query
   * @returns {{ row: Entry, isAlone: boolean } | undefined}
   */
  rowOf(input, query) {
    const name = input.trim();
    const exact = this.rows.find((row) => namesOf(row).includes(name));
    // Whoever types a plain word, such as "rebalance", may well want the lesson.
    if (exact) return { row: exact, isAlone: !/^[a-z]+$/.test(name) };

    const parts = this.phrases.split(query.words);
    const row = parts.find(({ value }) => value)?.value;
    if (!row) return undefined;
    const otherWords = parts.flatMap(({ words, value }) => value ? [] : words)
      .filter(({ text }) => !/^(?:-?\d+|err|error|exception)$/.test(text));
    const isIdentifier = /\w[._]\w|[a-z][A-Z]/.test(name);
    return { row, isAlone: isIdentifier && this.analyzer.tokens(otherWords).length === 0 };
  }
}

/** @param {Entry} entry */
const namesOf = ({ title, names = [] }) => [title, ...names];
