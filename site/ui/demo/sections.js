// Splits demo output into sections and aligns their lines. Each section starts with a "== … =="
// line, a blank line separates sections, and the output ends with a line feed.

const LF = 0x0a;

/** @typedef {{ id: string, bytes: Uint8Array }} SectionBytes */

/**
 * Splits an output into sections without copying.
 * @param {Uint8Array} bytes
 * @param {string[]} ids section ids, in order
 * @returns {SectionBytes[]} sections beyond `ids` get the id ""
 */
export function splitSections(bytes, ids) {
  /** @type {SectionBytes[]} */
  const sections = [];
  let start = 0;
  while (start < bytes.length) {
    let end = start;
    while (end < bytes.length && !(bytes[end] === LF && bytes[end + 1] === LF)) end++;
    const isLast = end === bytes.length;
    const stop = isLast && bytes[end - 1] === LF ? end - 1 : end;
    sections.push({ id: ids[sections.length] ?? "", bytes: bytes.subarray(start, stop) });
    start = end + 2;
  }
  return sections;
}

/**
 * A golden line and the matching line of a run.
 * @typedef {object} Pair
 * @property {number | null} golden index of the golden line; null for an extra line
 * @property {number | null} actual index of the run's line; null for a missing line
 */

/**
 * Aligns a golden section with a run's lines. The nth line with an id matches the nth line with
 * that id on the other side. Unmatched lines keep their order.
 * @param {string[]} golden ids
 * @param {string[]} actual ids
 * @returns {Pair[]}
 */
export function alignLines(golden, actual) {
  const [left, right] = [numberDuplicates(golden), numberDuplicates(actual)];
  const table = lcsTable(left, right);
  /** @type {Pair[]} */
  const pairs = [];
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    if (i < left.length && left[i] === right[j]) pairs.push({ golden: i++, actual: j++ });
    else if (j === right.length || i < left.length && at(table, i + 1, j) >= at(table, i, j + 1)) {
      pairs.push({ golden: i++, actual: null });
    } else pairs.push({ golden: null, actual: j++ });
  }
  return pairs;
}

/**
 * Makes repeated ids unique: "row" becomes "row 0", "row 1" and so on.
 * @param {string[]} ids
 */
function numberDuplicates(ids) {
  /** @type {Map<string, number>} */
  const seen = new Map();
  return ids.map((id) => {
    const n = seen.get(id) ?? 0;
    seen.set(id, n + 1);
    return `${id} ${n}`;
  });
}

/**
 * Returns a table of the longest common subsequence lengths of left[i..] and right[j..].
 * @param {string[]} left
 * @param {string[]} right
 */
function lcsTable(left, right) {
  const table = Array.from({ length: left.length + 1 }, () => new Array(right.length + 1).fill(0));
  for (let i = left.length - 1; i >= 0; i--) {
    for (let j = right.length - 1; j >= 0; j--) {
      const row = /** @type {number[]} */ (table[i]);
      row[j] = left[i] === right[j]
        ? at(table, i + 1, j + 1) + 1
        : Math.max(at(table, i + 1, j), at(table, i, j + 1));
    }
  }
  return table;
}

/**
 * @param {number[][]} table
 * @param {number} i
 * @param {number} j
 */
function at(table, i, j) {
  return table[i]?.[j] ?? 0;
}
