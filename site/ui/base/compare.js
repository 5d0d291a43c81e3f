// Compares two outputs byte for byte. It reports the first difference, and its cause if it is hard
// to see. Unequal inputs always produce a Difference.

/**
 * Why two similar-looking lines differ.
 * @typedef {"ends-early" | "extra-output" | "newline-missing" | "newline-extra" | "carriage-return"
 *   | "tab" | "trailing-spaces" | "normalization" | "invisible" | "not-utf8"} Cause
 */

/**
 * Where two outputs first differ.
 * @typedef {object} Difference
 * @property {number} pos 0-based byte position
 * @property {number} line 1-based
 * @property {number} column 1-based, in code points
 * @property {string | null} want the expected line; null if the expected output has ended
 * @property {string | null} got the actual line; null if the actual output has ended
 * @property {Cause[]} causes
 * @property {string[]} codePoints the first differing pair, like "U+0E4D"; empty if an output has
 *   ended
 */

const CR = 0x0d;
const LF = 0x0a;
const TAB = 0x09;
/** Zero-width characters: spaces, joiners, the soft hyphen and direction marks. */
const INVISIBLE = /[\u00ad\u200b-\u200f\u2060-\u2064\ufeff]/g;
/** Other unprintable characters: controls, unusual spaces and the replacement character. */
// eslint-disable-next-line no-control-regex
const UNPRINTABLE = /[\u0000-\u0008\u000b-\u001f\u007f-\u00a0\u2000-\u200a\u2028\u2029\ufffd]/g;

/**
 * Compares two outputs.
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 * @returns {Difference | null} null if the bytes are equal
 */
export function compare(want, got) {
  const pos = firstDifference(want, got);
  if (pos < 0) return null;
  const start = lineStart(want, pos);
  const wantLine = lineAt(want, start, pos);
  const gotLine = lineAt(got, start, pos);
  const first = Math.min(charStart(want, pos), charStart(got, pos));
  return {
    pos,
    line: count(want, 0, start, (byte) => byte === LF) + 1,
    column: count(want, start, first, (byte) => !isContinuation(byte)) + 1,
    want: wantLine && decode(wantLine),
    got: gotLine && decode(gotLine),
    causes: [...prefixCauses(want, got, pos), ...subtleCauses(want, got, pos, wantLine, gotLine)],
    codePoints: codePoints(want, got, first),
  };
}

/**
 * Replaces carriage returns, tabs, trailing spaces and unprintable characters with visible symbols.
 * @param {string} line without its line feed
 */
export function showInvisibles(line) {
  return line
    .replace(/ +(?=\r?$)/, (spaces) => "␠".repeat(spaces.length))
    .replace(/\t/g, "␉")
    .replace(/\r/g, "␍")
    .replace(INVISIBLE, escapeChar)
    .replace(UNPRINTABLE, escapeChar);
}

/** @param {string} character */
function escapeChar(character) {
  return `‹${formatCodePoint(character.codePointAt(0) ?? 0)}›`;
}

/** @param {number} code */
function formatCodePoint(code) {
  return `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
}

/**
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 * @returns {number} -1 if the bytes are equal
 */
function firstDifference(want, got) {
  const length = Math.min(want.length, got.length);
  for (let i = 0; i < length; i++) {
    if (want[i] !== got[i]) return i;
  }
  return want.length === got.length ? -1 : length;
}

/**
 * Returns the cause if one output is a prefix of the other.
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 * @param {number} pos
 * @returns {Cause[]}
 */
function prefixCauses(want, got, pos) {
  if (pos === got.length) return [isLastNewline(want, pos) ? "newline-missing" : "ends-early"];
  if (pos === want.length) return [isLastNewline(got, pos) ? "newline-extra" : "extra-output"];
  return [];
}

/**
 * @param {Uint8Array} bytes
 * @param {number} pos
 */
function isLastNewline(bytes, pos) {
  return pos === bytes.length - 1 && bytes[pos] === LF;
}

/**
 * Returns why two similar-looking lines differ.
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 * @param {number} pos
 * @param {Uint8Array | null} wantLine
 * @param {Uint8Array | null} gotLine
 * @returns {Cause[]}
 */
function subtleCauses(want, got, pos, wantLine, gotLine) {
  /** @type {Cause[]} */
  const causes = [];
  const bytes = [want[pos], got[pos]];
  if (bytes.includes(CR)) causes.push("carriage-return");
  if (bytes.includes(TAB)) causes.push("tab");
  if (!wantLine || !gotLine) return causes;
  if (![wantLine, gotLine].every(isUTF8)) return [...causes, "not-utf8"];
  const [a, b] = [decode(wantLine), decode(gotLine)];
  if (a === b) return causes;
  if (a.replace(/[ \t]+$/, "") === b.replace(/[ \t]+$/, "")) causes.push("trailing-spaces");
  else if (a.normalize("NFKC") === b.normalize("NFKC")) causes.push("normalization");
  else if (a.replace(INVISIBLE, "") === b.replace(INVISIBLE, "")) causes.push("invisible");
  return causes;
}

/**
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 * @param {number} first a character boundary in both outputs
 */
function codePoints(want, got, first) {
  if (first >= want.length || first >= got.length) return [];
  return [want, got].map((bytes) => {
    const text = decode(bytes.subarray(first, first + 4));
    return formatCodePoint(text.codePointAt(0) ?? 0);
  });
}

/**
 * Returns the start of the line that contains pos. A line feed belongs to the line that it ends.
 * @param {Uint8Array} bytes
 * @param {number} pos
 */
function lineStart(bytes, pos) {
  let start = Math.min(pos, bytes.length);
  while (start > 0 && bytes[start - 1] !== LF) start--;
  return start;
}

/**
 * Returns the line at start without its line feed, or null if the text ends there.
 * @param {Uint8Array} bytes
 * @param {number} start
 * @param {number} pos
 */
function lineAt(bytes, start, pos) {
  if (start === bytes.length && pos === start) return null;
  const end = bytes.indexOf(LF, start);
  return bytes.subarray(start, end < 0 ? bytes.length : end);
}

/**
 * Returns the start of the UTF-8 sequence that contains pos.
 * @param {Uint8Array} bytes
 * @param {number} pos
 */
function charStart(bytes, pos) {
  let start = pos;
  while (start > 0 && pos - start < 3 && isContinuation(bytes[start] ?? 0)) start--;
  return start;
}

/** @param {number} byte */
function isContinuation(byte) {
  return (byte & 0xc0) === 0x80;
}

/**
 * @param {Uint8Array} bytes
 * @param {number} from
 * @param {number} to
 * @param {(byte: number) => boolean} predicate
 */
function count(bytes, from, to, predicate) {
  let n = 0;
  for (let i = from; i < to; i++) {
    if (predicate(bytes[i] ?? 0)) n++;
  }
  return n;
}

/** @param {Uint8Array} bytes */
function decode(bytes) {
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}

/** @param {Uint8Array} bytes */
function isUTF8(bytes) {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
