// Draws a demo's output: sentences that wrap, tables as tables, and hex dumps that scroll.

import { showInvisibles } from "../compare.js";
import { CODE, scroller } from "../controls.js";
import { h } from "../dom.js";

/** @import { Translate } from "../types.js" */
/** @import { Line, Output } from "./verdict.js" */

/** A cell with the spaces before it; cells are separated by two spaces or more. */
const CELL = / *\S+(?: \S+)*/g;
/** The label of a value. Padding follows it, unless it is the longest of its column. */
const LABEL = /^ *\S.*?(?= {2})|^log end offset(?= \d)|^ +[^[]+(?= \[)/;

/** @param {Line} line */
const kindOf = ({ id, text }) => id === "hex" ? "hex"
  : /^(table-head|row|row-.*|field-.*)$/.test(id) ? "table" : LABEL.test(text) ? "pairs" : "text";

/**
 * @param {Translate} t
 * @param {Output} output
 * @param {string} lang of the page, which may differ from the output's
 */
export function sectionsView(t, { sections }, lang) {
  let index = 0; // delays each line's confirmation, so that the reader sees it happen
  const props = (/** @type {Line} */ { state }) =>
    ({ "data-state": state, vars: { index: Math.min(index++, 30) } });
  const label = (/** @type {Line} */ { state }) => state && state !== "same"
    && h("small", { lang, translate: "yes" }, t(`demo.line.${state}`), " ");
  const lineView = (/** @type {Line} */ line) =>
    h("div", { class: "line", ...props(line) }, label(line), showInvisibles(line.text));
  const pairView = (/** @type {Line} */ line) => {
    const [name = ""] = LABEL.exec(line.text) ?? [];
    return h("div", { class: "line", ...props(line) },
      h("span", null, label(line), showInvisibles(name)),
      h("span", null, showInvisibles(line.text.slice(name.length))));
  };

  /** @param {Line[]} lines */
  function tableView(lines) {
    const rows = lines.map(({ text }) => text.match(CELL) ?? []);
    const hasHead = lines[0]?.id === "table-head";
    const count = hasHead ? rows[0]?.length ?? 1 : Math.min(...rows.map(({ length }) => length));
    return h("table", null, lines.map((line, i) => {
      const row = rows[i] ?? [];
      const cells = [...row.slice(0, count - 1), row.slice(count - 1).join("")];
      return h("tr", props(line), cells.map((cell, column) =>
        h(hasHead && i === 0 ? "th" : "td", null, column === 0 && label(line),
          showInvisibles(cell))));
    }));
  }

  return sections.map(({ id, lines }) => {
    /** @type {Line[][]} */
    const groups = [];
    for (const line of lines) {
      const last = groups.at(-1);
      if (last?.[0] && kindOf(last[0]) === kindOf(line)) last.push(line);
      else groups.push([line]);
    }
    // The slot lets a page put a link target at the section.
    return h("div", { class: "section", "data-section": id }, h("slot", { name: id }),
      groups.map((group) => {
        const kind = kindOf(/** @type {Line} */ (group[0]));
        if (kind === "text") return group.map(lineView);
        if (kind === "pairs") return h("div", { class: "pairs" }, group.map(pairView));
        return scroller(t(`demo.${kind}`, { section: id }), kind === "table" ? tableView(group)
          : h("div", { class: "hex", ...CODE }, group.map(lineView)));
      }));
  });
}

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
