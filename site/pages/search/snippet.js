// Chooses the part of an entry's text to show, and marks what the query has matched in it.

/** @import { Analyzer } from "./analyzer.js" */
/** @import { Corpus, Entry } from "./corpus.js" */
/** @import { Query } from "./query.js" */

/** @typedef {{ start: number, end: number, term: string }} Match */

const LENGTH = 130;
/** How much is kept before a match that comes late in a long sentence. */
const LEAD_IN = 30;
const TITLED_WEIGHT = 0.5;
const SENTENCE_END = /[.?!] |[ก-๎] (?=[ก-๎])/g;
const OPENING = { from: 0, isMidSentence: false };

/**
 * Returns pieces of text, of which every second one is a match.
 * @param {Entry} entry
 * @param {Query} query
 * @param {Analyzer} analyzer
 * @param {Corpus} corpus
 */
export function snippet({ kind, title, text }, query, analyzer, corpus) {
  const matches = matchesIn(text, query, analyzer);
  const titled = new Set(analyzer.read(title).map(({ term }) => term));
  const isProse = kind === "section" || kind === "page"; // the rest begin by answering their title
  const asksOnlyTitle = corpus.isVague(matches.filter(({ term }) => !titled.has(term)));
  const showsOpening = text.length <= LENGTH || (!isProse && asksOnlyTitle);
  const { from, isMidSentence } = showsOpening ? OPENING : bestStart(text, matches, titled, corpus);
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
  pieces.push(to < text.length ? `${rest} …` : rest);
  if (isMidSentence) pieces[0] = `… ${pieces[0]}`;
  return pieces;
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
 * Returns the start of the first sentence whose matches weigh most. A term of the title weighs
 * little, because the reader sees it there.
 * @param {string} text
 * @param {Match[]} matches
 * @param {Set<string>} titled the title's terms
 * @param {Corpus} corpus
 */
function bestStart(text, matches, titled, corpus) {
  const sentences = Array.from(text.matchAll(SENTENCE_END), ({ index }) => index + 2);
  let best = { ...OPENING, weight: 0 };
  for (const match of matches) {
    const sentence = sentences.findLast((start) => start <= match.start) ?? 0;
    const isFar = match.end > sentence + LENGTH;
    const from = isFar ? text.lastIndexOf(" ", match.start - LEAD_IN) + 1 : sentence;
    const fullStop = text.indexOf(". ", match.end);
    const to = Math.min(from + LENGTH, fullStop < 0 ? text.length : fullStop);
    const visible = matches.filter(({ start, end }) => start >= from && end <= to);
    let weight = 0;
    for (const term of new Set(visible.map((each) => each.term))) {
      weight += corpus.weigh([term]) * (titled.has(term) ? TITLED_WEIGHT : 1);
    }
    if (weight > best.weight) best = { from, isMidSentence: from !== sentence, weight };
  }
  return best;
}
