// Splits text into words, and reduces an English word to what its forms have in common.

/**
 * @typedef {object} Word
 * @property {string} text in lower case
 * @property {string} stem
 * @property {number} start
 * @property {number} end
 */

/** An acronym, a Latin word or one hump of a camelCase name, a number, or a run of Thai. */
const WORD = /[A-Z]{2,}s?(?![a-z])|[A-Za-z][a-z]*(?:['’][a-z]+)?|(?:\B-)?\d+|(?:[ก-ฮะ-ๅ]|[็-๎])+/g;
const NEGATION = /^(?:\w+n['’]t|cannot|(?:ca|could|do|does|did|is|are|was|wo)nt)$/;

/** @param {string} text */
export const isThai = (text) => /[ก-๛]/.test(text);

/**
 * @param {string} text
 * @param {(run: string) => string[]} splitRun cuts Thai, which has no spaces, into words
 * @returns {Word[]}
 */
export function wordsOf(text, splitRun) {
  const words = [];
  for (const match of text.matchAll(WORD)) {
    const pieces = isThai(match[0]) ? splitRun(match[0]) : [match[0].toLowerCase()];
    let start = match.index;
    for (const piece of pieces) {
      const end = start + piece.length;
      words.push({ text: piece, stem: stem(piece), start, end });
      start = end;
    }
  }
  return words;
}

/**
 * Respells Thai digits, and Thai that looks right but was typed with other keys or in another
 * order.
 * @param {string} text
 */
export function respell(text) {
  return text.replaceAll("เเ", "แ")
    .replace(/[๐-๙]/g, (digit) => String(digit.charCodeAt(0) - 0x0e50))
    .replace(/ํ([่-๋]?)า/g, "$1ำ")
    .replace(/ำ([่-๋])/g, "$1ำ")
    .replace(/([่-๋])([ัิ-ู])/g, "$2$1");
}

/** @type {Intl.Segmenter | undefined} */
let segmenter;

/**
 * Splits a run of Thai into words, or into letters if the browser has no dictionary.
 * @param {string} run
 * @returns {string[]}
 */
export function splitThai(run) {
  if (!Intl.Segmenter) return run.match(/[เ-ไ]?.[\p{M}ะาำ]*/gu) ?? [];
  segmenter ??= new Intl.Segmenter("th", { granularity: "word" });
  return Array.from(segmenter.segment(run), ({ segment }) => segment);
}

/** A cache. It starts with the words that the rules would turn into another word. */
const stems = new Map(Object.entries({
  note: "note",
  notes: "note",
  nothing: "nothing",
  setting: "setting",
  settings: "setting",
  theme: "theme",
  themes: "theme",
  windows: "windows",
}));

/**
 * Removes an English word's ending: "duplicates", "duplicated" and "duplication" are "duplicat".
 * A number loses its leading zeros.
 * @param {string} word in lower case
 */
export function stem(word) {
  let found = stems.get(word);
  if (found === undefined) {
    found = NEGATION.test(word) ? "not" : withoutEnding(word).replace(/^0+(?=\d)/, "");
    stems.set(word, found);
  }
  return found;
}

/** @param {string} word */
function withoutEnding(word) {
  const singular = word.replace(/['’].*/, "")
    .replace(/(..)ie[sd]$/, "$1y")
    .replace(/(..[^siu])s$/, "$1");
  const verb = singular.replace(/^(?=.{5})(.*[aeiouy].*?)(?:ing|([^e])ed)$/, "$1$2");
  return verb.replace(/(.{4})ly$/, "$1")
    .replace(/(.{4}t)ion$/, "$1")
    .replace(/(...)e$/, "$1")
    .replace(/(...)i[sz](?:at)?$/, "$1is")
    .replace(/(..)([bdgmnprt])\2$/, "$1$2");
}

/**
 * Counts the letters to add, remove, change or swap to get from one word to the other. It stops
 * once that is sure to be more than the limit.
 * @param {string} a
 * @param {string} b
 * @param {number} limit
 * @returns {number}
 */
export function distance(a, b, limit) {
  if (Math.abs(a.length - b.length) > limit) return limit + 1;
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  if (same === a.length || same === b.length) return Math.abs(a.length - b.length);
  if (limit === 0) return 1;
  const after = (/** @type {number} */ inA, /** @type {number} */ inB) =>
    distance(a.slice(same + inA), b.slice(same + inB), limit - 1);
  const isSwap = a[same] === b[same + 1] && a[same + 1] === b[same];
  return 1 + Math.min(after(1, 0), after(0, 1), isSwap ? after(2, 2) : after(1, 1));
}
