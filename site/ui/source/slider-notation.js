// A slider's values and placeholders. scripts/site/content/guide/notation.go reads the same
// notation.

/** @import { Content } from "./lesson.js" */

export const VALUE_MARK = "%n%";
export const REPEAT_MARK = "%i%";
export const MAX_VALUES = 50;
export const MAX_REPEATS = 100;

const RANGE = /^(\d{1,9})(?:\.\.(\d{1,9}))?$/;

/**
 * Reads a list such as "1..4 8". The result is empty if that is malformed or does not rise.
 * @param {string} text
 */
function parseRanges(text) {
  const ranges = [];
  let previous = -1;
  for (const word of text.match(/[^\s,]+/g) ?? []) {
    const match = RANGE.exec(word);
    if (!match) return [];
    const low = Number(match[1]);
    const high = Number(match[2] ?? low);
    if (low <= previous || high < low) return [];
    ranges.push({ low, high });
    previous = high;
  }
  return ranges;
}

/**
 * Returns a slider's values, or none if the text is invalid.
 * @param {string} text
 */
export function listValues(text) {
  const values = [];
  for (const { low, high } of parseRanges(text)) {
    for (let value = low; value <= high; value++) {
      if (values.length === MAX_VALUES) return [];
      values.push(value);
    }
  }
  return values.length < 2 ? [] : values;
}

/**
 * Returns the values that a note names, or none if any part of the text names none.
 * @param {string} text
 * @param {number[]} values the slider's
 */
export function selectValues(text, values) {
  const groups = parseRanges(text)
    .map(({ low, high }) => values.filter((value) => low <= value && value <= high));
  return groups.some((group) => group.length === 0) ? [] : groups.flat();
}

/**
 * Writes some of a slider's values for a reader: "1–3" if they are neighbours.
 * @param {number[]} some
 * @param {number[]} values the slider's
 */
export function describeValues(some, values) {
  const first = values.indexOf(some[0] ?? 0);
  const areNeighbours = some.length > 1 && some.every((value, i) => value === values[first + i]);
  return areNeighbours ? `${some[0]}–${some.at(-1)}` : some.join(", ");
}

/**
 * Returns the lines for one value, each with the number of the line that it was made from.
 * Neighbouring lines with REPEAT_MARK repeat together.
 * @param {string} template "", or lines that each end with a newline
 * @param {number} value
 */
export function expandLines(template, value) {
  const written = template.replaceAll(VALUE_MARK, String(value)).split("\n").slice(0, -1);
  const lines = [];
  let block = [];
  for (const [index, text] of written.entries()) {
    if (!text.includes(REPEAT_MARK)) {
      lines.push({ text, line: index + 1 });
      continue;
    }
    block.push({ text, line: index + 1 });
    if (written[index + 1]?.includes(REPEAT_MARK)) continue;
    for (let count = 1; count <= value; count++) {
      for (const each of block) {
        lines.push({ ...each, text: each.text.replaceAll(REPEAT_MARK, String(count)) });
      }
    }
    block = [];
  }
  return lines;
}

/** @type {(template: string, value: number) => string} */
export const expandScript = (template, value) =>
  expandLines(template, value).map(({ text }) => `${text}\n`).join("");

/**
 * Puts a value in place of VALUE_MARK, and of each <var>.
 * @param {Content} words
 * @param {string} value
 * @returns {Content}
 */
export function fillWords(words, value) {
  return words.map((node) => {
    if (typeof node === "string") return node.replaceAll(VALUE_MARK, value);
    if (node.tag === "var") return value;
    return { ...node, children: fillWords(node.children, value) };
  });
}
