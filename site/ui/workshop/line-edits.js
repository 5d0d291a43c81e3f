// Edits of whole lines, as functions of a text and its selection.

/** @typedef {{ text: string, start: number, end: number }} Selected */

const INDENT = "    ";

/**
 * Returns the selected lines, and the text around them.
 * @param {Selected} selected
 */
function splitAtLines({ text, start, end }) {
  const from = text.slice(0, start).lastIndexOf("\n") + 1;
  // A selection that ends at the start of a line does not include that line.
  const last = end > start && text[end - 1] === "\n" ? end - 1 : end;
  const to = `${text}\n`.indexOf("\n", last);
  return { before: text.slice(0, from), block: text.slice(from, to), after: text.slice(to) };
}

/** @type {(selected: Selected, edit: (line: string) => string) => Selected} */
function editLines(selected, edit) {
  const { before, block, after } = splitAtLines(selected);
  const [first = ""] = block.split("\n");
  const edited = block.split("\n").map(edit).join("\n");
  const start = Math.max(before.length, selected.start + edit(first).length - first.length);
  const end = Math.max(start, selected.end + edited.length - block.length);
  return { text: before + edited + after, start, end };
}

/** @param {Selected} selected */
export const indent = (selected) => editLines(selected, (line) => INDENT + line);

/** @param {Selected} selected */
export const outdent = (selected) =>
  editLines(selected, (line) => line.replace(/^(\t| {1,4})/, ""));

/** @type {(selected: Selected, text: string, shift: number) => Selected} */
const shifted = ({ start, end }, text, shift) => ({ text, start: start + shift, end: end + shift });

/** @param {Selected} selected */
export function moveUp(selected) {
  const { before, block, after } = splitAtLines(selected);
  if (before === "") return selected;
  const from = before.slice(0, -1).lastIndexOf("\n") + 1;
  const above = before.slice(from, -1);
  const text = `${before.slice(0, from)}${block}\n${above}${after}`;
  return shifted(selected, text, -above.length - 1);
}

/**
 * The empty line after a text's last line break stays last.
 * @param {Selected} selected
 */
export function moveDown(selected) {
  const { before, block, after } = splitAtLines(selected);
  if (after.length <= 1) return selected;
  const [, below = ""] = after.split("\n", 2);
  const text = `${before}${below}\n${block}${after.slice(below.length + 1)}`;
  return shifted(selected, text, below.length + 1);
}

/**
 * Begins a line with the indentation of this one, and with more after a colon.
 * @param {Selected} selected
 */
export function breakLine({ text, start, end }) {
  const line = text.slice(0, start).split("\n").at(-1) ?? "";
  const margin = line.slice(0, line.length - line.trimStart().length);
  const opensBlock = /^[^#]*:\s*(#.*)?$/.test(line);
  const head = `${text.slice(0, start)}\n${margin}${opensBlock ? INDENT : ""}`;
  return { text: head + text.slice(end), start: head.length, end: head.length };
}

/** @type {(text: string, position: number) => number} counted from 1 */
export const lineAt = (text, position) => text.slice(0, position).split("\n").length;

/** @type {(text: string, line: number) => Selected} with the caret at the start of the line */
export function selectLine(text, line) {
  const start = text.split("\n", line - 1).reduce((sum, each) => sum + each.length + 1, 0);
  return { text, start, end: start };
}
