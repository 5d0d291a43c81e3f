// The two things that --update writes into a page: new numbers, and the lines of an empty block.

import { NUMBER } from "../ui/quote/match.js";
import { isBlank } from "./lines.js";

/** @import { Mismatch } from "../ui/quote/match.js" */
/** @import { Page } from "./check.js" */
/** @import { Edit } from "./rewrite.js" */
/** @import { CodeBlock } from "./structure.js" */

/** What may change in a line. The digits of a character reference, such as &#3588;, may not. */
const FIELD = new RegExp(`(?<reference>&#?\\w+;)| *${NUMBER.source}| +`, "g");

/** @param {string} line */
const fieldsOf = (line) =>
  [...line.matchAll(FIELD)].filter(({ groups }) => !groups?.reference).map(([field]) => field);

/**
 * Returns the edit that gives a stale line the numbers and the alignment of the printed one. It
 * returns null if that would not be the whole remedy, or if markup is in the way.
 * @type {(page: Page, block: CodeBlock, mismatch: Mismatch) => Edit | null}
 */
export function numberEdit({ text }, block, { kind, slip, line, quoted, printed }) {
  const written = block.lines[line - 1];
  if (kind !== "changed" || slip || printed === null || !block.isPlain || !written) return null;
  const { start, end } = written;
  const source = text.slice(start, end);
  if (String(fieldsOf(source)) !== String(fieldsOf(quoted))) return null;
  const fields = fieldsOf(printed);
  return { start, end,
    text: source.replace(FIELD, (field, reference) => reference ?? fields.shift() ?? field) };
}

/**
 * Returns the edit that puts an output into a block that has nothing, or only its command. It
 * returns null if lines cannot be added there.
 * @type {(page: Page, block: CodeBlock, output: string[]) => Edit | null}
 */
export function fillEdit({ text }, { kind, lines, opening }, output) {
  if (!opening) return null;
  const command = lines.findLast((line) => !isBlank(line));
  const start = command?.end ?? opening.end;
  const written = (kind === "pre" ? output.map(htmlEncoder(text)) : output)
    .map((line) => line === "" ? opening.margin.trimEnd() : opening.margin + line);
  return { start, end: Math.max(start, lines.at(-1)?.end ?? start),
    text: (command ? "\n" : opening.separator) + written.join("\n") };
}

/**
 * A page that is all ASCII stays so, because it may be served in any encoding.
 * @param {string} pageText
 * @returns {(line: string) => string}
 */
function htmlEncoder(pageText) {
  /** @type {Record<string, string>} */
  const named = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };
  const special = /^\p{ASCII}*$/u.test(pageText) ? /[&<>\P{ASCII}]/gu : /[&<>]/g;
  return (line) => line.replace(special, (char) => named[char] ?? `&#${char.codePointAt(0)};`);
}
