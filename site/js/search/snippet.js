// Chooses the part of an entry's text to show, and marks what the query has matched in it.

/** @import { Analyzer } from "./analyzer.js" */
/** @import { Entry } from "./corpus.js" */
/** @import { Query } from "./query.js" */

/** @typedef {{ start: number, end: number, term: string }} Match */

const LENGTH = 130;

/**
 * Returns pieces of text, of which every second one is a match.
 * @param {Entry} entry
 * @param {Query} query
 * @param {Analyzer} analyzer
 */
export function snippet({ kind, text }, query, analyzer) {
  const isProse = kind === "section" || kind === "page"; // the rest begin with their answer
  const matches = matchesIn(isProse ? text : text.slice(0, 2 * LENGTH), query, analyzer);
  const from = isProse ? bestSentence(text, matches) : 0;
  const space = text.indexOf(" ", from + LENGTH);
  const to = space < 0 ? text.length : space;
  const pieces = [];
  let at = from;
  for (const { start, end } of matches) {
    if (start < at || end > to) continue;
    pieces.push(text.slice(at, start), text.slice(start, end));
    at = end;
  }
  const rest = text.slice(at, to).replace(/ ·$/, "");
  return [...pieces, to < text.length ? `${rest} …` : rest];
}

/**
 * @param {string} text
 * @param {Query} query
 * @param {Analyzer} analyzer
 * @returns {Match[]}
 */
function matchesIn(text, query, analyzer) {
  const wanted = new Set(query.tokens.map(({ term }) => term));
  wanted.delete("not"); // it helps to rank, but says nothing as a mark
  const tokens = analyzer.read(text).filter(({ term }) => wanted.has(term));
  return tokens.map(({ term, words }) =>
    ({ term, start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 }));
}

/**
 * Returns the start of the first sentence from which a snippet has the most terms.
 * @param {string} text
 * @param {Match[]} matches
 */
function bestSentence(text, matches) {
  const ends = text.matchAll(/[.?!] |[ก-๎] (?=[ก-๎])/g);
  let best = { from: 0, count: 0 };
  for (const from of [0, ...Array.from(ends, ({ index }) => index + 2)]) {
    const within = matches.filter(({ start, end }) => start >= from && end <= from + 0.7 * LENGTH);
    const count = new Set(within.map(({ term }) => term)).size;
    if (count > best.count) best = { from, count };
  }
  return best.from;
}
