// Finds what a query asks about and the course lacks, so that near misses do not pass for answers.

import { isThai, respell, stem, wordsOf } from "./words.js";

/** @import { Corpus } from "./corpus.js" */
/** @import { Concept } from "./query.js" */

/**
 * @typedef {object} Gap
 * @property {string[]} words as they were typed
 * @property {Concept[]} concepts what is still worth looking for
 * @property {boolean} isMentioned the text has the words, but only in passing
 */

/** A word that no title has is mentioned in passing, if the text has it at most this often. */
const MAX_MENTIONS = 4;
const MAX_WORDS = 3;
/** A shorter unknown piece of Thai may come from a wrong cut between words. */
const MIN_THAI = 5;

/**
 * @param {Corpus} corpus
 * @param {string[]} subjects names that are looked up whole: Kafka Connect is not about connecting
 * @param {string} query
 * @param {Concept[]} concepts of the query
 * @returns {Gap | null}
 */
export function gapOf(corpus, subjects, query, concepts) {
  const places = (/** @type {Concept} */ { phrase, others }) =>
    [phrase, ...others].flatMap((each) => corpus.find(each));
  const isSlight = (/** @type {Concept} */ concept) =>
    places(concept).every(({ isText }, i) => isText && i < MAX_MENTIONS);
  for (const name of subjects) {
    const pattern = isThai(name) ? name : `\\b${name.replaceAll(" ", "[ -]?")}s?\\b`;
    const [typed] = respell(query).match(new RegExp(pattern, "i")) ?? [];
    const concept = { phrase: name.split(" ").map(stem).join(" "), others: [], weight: 1 };
    if (typed && isSlight(concept)) {
      return { words: [typed], concepts: [concept], isMentioned: places(concept).length > 0 };
    }
  }
  const asked = concepts.filter(({ isBonus, phrase }) => !isBonus && !/\d/.test(phrase));
  const absent = asked.filter((concept) => places(concept).length === 0
    && (!isThai(concept.phrase) || concept.phrase.length >= MIN_THAI));
  const isMentioned = absent.length === 0;
  const words = (isMentioned && asked.every(isSlight) ? asked : absent)
    .map(({ phrase }) => asTyped(query, phrase));
  return words.length === 0 ? null
    : { words: [...new Set(words)].slice(0, MAX_WORDS), concepts, isMentioned };
}

/**
 * Returns the word of a query that a stem came from.
 * @param {string} query
 * @param {string} phrase
 */
function asTyped(query, phrase) {
  const found = !isThai(phrase)
    && wordsOf(query).find(({ word }) => stem(word) === phrase || word.includes(phrase));
  return found ? query.slice(found.start, found.end) : isThai(phrase) ? phrase : query.trim();
}
