// The paste while it is not being edited: its marked lines, with the rest folded.

import { CODE, button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { shorten } from "../../ui/base/i18n.js";
import { icon } from "../../ui/stage/marks.js";
import { foldLines } from "./folding.js";

/** @import { Range } from "./folding.js" */
/** @import { Audit } from "./state.js" */

const ICONS = { fix: "error", question: "ask", warning: "error" };
const MAX_COLUMNS = 400;
/** One press opens at most this many lines of a fold. */
const MAX_OPENED = 300;

/**
 * @param {Audit} audit
 * @param {Range[]} opened
 * @param {(range: Range) => void} open
 */
export function listingView({ t, text, marks }, opened, open) {
  const lines = text.trimEnd().split("\n");
  const kinds = new Map(marks.map(({ line, kind }) => [line, kind]));
  const lineView = (/** @type {number} */ line) => {
    const kind = kinds.get(line);
    return h("li", { key: line, "data-line": line, "data-mark": kind, tabindex: -1 },
      h("span", { class: "number" }, line),
      h("code", CODE, shorten(lines[line - 1] ?? "", MAX_COLUMNS)),
      kind && kind !== "read"
        && h("span", { role: "img", "aria-label": t(`audit.mark.${kind}`) },
          icon(ICONS[kind], 14)));
  };
  const foldView = (/** @type {Range} */ { first, last }) => h("li", { class: "fold" },
    button([h("span", { class: "number", "aria-hidden": true }, "⋯"),
      t("audit.folded", { first, last })],
    () => open({ first, last: Math.min(last, first + MAX_OPENED - 1) })));
  return h("ol", { class: "listing", tabindex: 0, "aria-labelledby": "paste-title",
    vars: { digits: String(lines.length).length } },
  foldLines(lines.length, marks, opened)
    .map((row) => typeof row === "number" ? lineView(row) : foldView(row)));
}
