// What --update writes into a page: new numbers, and the lines that a command lacks.

import { showInvisibles } from "../../../ui/base/compare.js";
import { isBlank, marginBefore } from "../../read/lines.js";

/** @import { Mismatch } from "../../../ui/quote/match.js" */
/** @import { Page } from "../check.js" */
/** @import { Edit } from "./rewrite.js" */
/** @import { CodeBlock } from "../../read/structure.js" */

/** @typedef {Edit & { summary: string }} QuoteEdit with the words in which --update lists it */

/**
 * What is copied from the printed line. The digits of a word are among it, since both lines have
 * the same words. Those of a character reference, such as &#3588;, are not.
 */
const FIELD = /(?<reference>&#?\w+;)| *-?\d+| +/g;

/** @param {string} line */
const fieldsOf = (line) =>
  [...line.matchAll(FIELD)].filter(({ groups }) => !groups?.reference).map(([field]) => field);

/**
 * Returns the edit that gives a stale line the numbers and the alignment of the printed one. It
 * returns null if that would not be the whole remedy, or if markup is in the way.
 * @type {(page: Page, block: CodeBlock, mismatch: Mismatch, command: string) =>
 *   QuoteEdit | null}
 */
export function numberEdit({ text }, block, { kind, slip, line, quoted, printed }, command) {
  const written = block.lines[line - 1];
  if (kind !== "changed" || slip || printed === null || !block.isPlain || !written) return null;
  const { start, end } = written;
  const source = text.slice(start, end);
  if (String(fieldsOf(source)) !== String(fieldsOf(quoted))) return null;
  const fields = fieldsOf(printed);
  const summary = `updated from ${command}\n  was: ${showInvisibles(quoted)}\n` +
    `  now: ${showInvisibles(printed)}`;
  return { start, end, summary,
    text: source.replace(FIELD, (field, reference) => reference ?? fields.shift() ?? field) };
}

/**
 * Returns the edit that puts an output into a block that has nothing, or only its command. It
 * returns null if lines cannot be added there.
 * @type {(page: Page, block: CodeBlock, command: string, output: string[]) => QuoteEdit | null}
 */
export function fillEdit(page, block, command, output) {
  const { lines, opening } = block;
  if (!opening) return null;
  const prompt = lines.findLast((line) => !isBlank(line));
  const start = prompt?.end ?? opening.end;
  return { start, end: Math.max(start, lines.at(-1)?.end ?? start), summary: filledWith(command),
    text: (prompt ? "\n" : opening.separator) + writtenIn(page, block, opening.margin, output) };
}

/**
 * Returns the edit that puts what a scenario's command prints under its line, or null if lines
 * cannot be added to the block.
 * @param {Page} page
 * @param {CodeBlock} block
 * @param {number} line counted from 1
 * @param {string} command
 * @param {string[]} output
 * @returns {QuoteEdit | null}
 */
export function linesEdit(page, block, line, command, output) {
  const written = block.lines[line - 1];
  const isPre = block.kind === "pre";
  if (!written || !block.isPlain || isPre && !block.opening) return null;
  // Outside a <pre>, a highlighter's marker may follow the command.
  const marker = isPre ? "" : /^.*/.exec(page.text.slice(written.end))?.[0] ?? "";
  const end = written.end + marker.length;
  const margin = isPre ? "" : marginBefore(page.text, written.start);
  return { start: end, end, summary: filledWith(command),
    text: `\n${writtenIn(page, block, margin, output)}` };
}

/** @param {string} command */
const filledWith = (command) => `filled with the output of ${command}`;

/**
 * Returns lines as a block's source has them.
 * @type {(page: Page, block: CodeBlock, margin: string, lines: string[]) => string}
 */
function writtenIn({ text }, { kind }, margin, lines) {
  return (kind === "pre" ? lines.map(htmlEncoder(text)) : lines)
    .map((line) => line === "" ? margin.trimEnd() : margin + line).join("\n");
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
