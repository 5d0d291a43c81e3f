// Draws a demo's output: sentences that wrap, tables as tables, and hex dumps that scroll.

import { showInvisibles } from "../base/compare.js";
import { CODE, scroller } from "../base/controls.js";
import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Line, Section } from "./verdict.js" */

/** @typedef {(line: Line) => Child} Label says in a word how a line differs from the golden one */

/** The lines after this many are confirmed together. */
const MAX_DELAYED = 30;
/** A cell with the spaces before it; cells are separated by two spaces or more. */
const CELL = / *\S+(?: \S+)*/g;
/** The label of a value. Padding follows it, unless it is the longest of its column. */
const LABEL = /^ *\S.*?(?= {2})|^log end offset(?= \d)|^ +[^[]+(?= \[)/;

/** @param {Line} line */
const kindOf = ({ id, text }) => id === "hex" ? "hex"
  : /^(table-head|row|row-.*|field-.*)$/.test(id) ? "table" : LABEL.test(text) ? "pairs" : "text";

/**
 * Returns a line's attributes. Its index delays its confirmation, so that the reader sees that.
 * @param {Line} line
 */
const propsOf = ({ state, index = 0 }) =>
  ({ "data-state": state, "vars": { index: Math.min(index, MAX_DELAYED) } });

/**
 * Splits lines into runs of one kind.
 * @param {Line[]} lines
 */
function groupsOf(lines) {
  /** @type {{ kind: string, lines: Line[] }[]} */
  const groups = [];
  for (const line of lines) {
    const kind = kindOf(line);
    const last = groups.at(-1);
    if (last?.kind === kind) last.lines.push(line);
    else groups.push({ kind, lines: [line] });
  }
  return groups;
}

/** @type {(line: Line, label: Label) => Child} */
const lineView = (line, label) =>
  h("div", { class: "line", ...propsOf(line) }, label(line), showInvisibles(line.text));

/** @type {(line: Line, label: Label) => Child} */
function pairView(line, label) {
  const [name = ""] = LABEL.exec(line.text) ?? [];
  return h("div", { class: "line", ...propsOf(line) },
    h("span", null, label(line), showInvisibles(name)),
    h("span", null, showInvisibles(line.text.slice(name.length))));
}

/** @type {(lines: Line[], label: Label) => Child} */
function tableView(lines, label) {
  const rows = lines.map(({ text }) => text.match(CELL) ?? []);
  const hasHead = lines[0]?.id === "table-head";
  const count = hasHead ? rows[0]?.length ?? 1 : Math.min(...rows.map(({ length }) => length));
  return h("table", null, lines.map((line, i) => {
    const row = rows[i] ?? [];
    const cells = [...row.slice(0, count - 1), row.slice(count - 1).join("")];
    return h("tr", propsOf(line), cells.map((cell, column) =>
      h(hasHead && i === 0 ? "th" : "td", null, column === 0 && label(line),
        showInvisibles(cell))));
  }));
}

/** @type {(t: Translate, lang: string) => Label} */
const labeller = (t, lang) => ({ state }) => state && state !== "same"
  && h("small", { lang, translate: "yes" }, t(`demo.line.${state}`), " ");

/**
 * Draws the lines of a section that follow its title.
 * @param {Translate} t
 * @param {Section} section
 * @param {string} lang of the page, which may differ from the output's
 */
export function linesView(t, { id, lines: [, ...body] }, lang) {
  const label = labeller(t, lang);
  return groupsOf(body).map(({ kind, lines }) => {
    const each = (/** @type {typeof lineView} */ view) => lines.map((line) => view(line, label));
    if (kind === "text") return each(lineView);
    if (kind === "pairs") return h("div", { class: "pairs" }, each(pairView));
    return scroller(t(`demo.${kind}`, { section: id }), kind === "table" ? tableView(lines, label)
      : h("div", { class: "hex", ...CODE }, each(lineView)));
  });
}

/**
 * The slot lets a page put a link target at a section. A view without sections draws these too, so
 * that such a link still leads to the card.
 * @param {{ id: string }} section
 */
export const anchorView = ({ id }) => h("slot", { name: id, class: "anchor" });

/**
 * @param {Translate} t
 * @param {Section[]} sections
 * @param {string} lang of the page
 * @param {(id: string, title: string) => Child} tool stands beside a section's title
 */
export const sectionsView = (t, sections, lang, tool) => sections.map((section) => {
  const { id, lines: [title] } = section;
  return h("div", { "class": "section", "data-section": id }, anchorView(section),
    title && h("div", { class: "section-title" }, lineView(title, labeller(t, lang)),
      title.state !== "removed" && tool(id, title.text.replace(/^== | ==$/g, ""))),
    linesView(t, section, lang));
});

/**
 * Returns a hex dump with sixteen bytes a row.
 * @param {Uint8Array} bytes
 */
export function hexDump(bytes) {
  const rows = [];
  for (let pos = 0; pos < bytes.length; pos += 16) {
    const row = [...bytes.subarray(pos, pos + 16)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, "0")).join(" ");
    const ascii = String.fromCharCode(...row).replace(/[^ -~]/g, ".");
    rows.push(`${pos.toString(16).padStart(8, "0")}  ${hex.padEnd(47)}  |${ascii}|`);
  }
  return rows.join("\n");
}
