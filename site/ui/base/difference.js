// Shows where an output differs from the expected one.

import { showInvisibles } from "./compare.js";
import { h } from "./dom.js";

/** @import { Difference } from "./compare.js" */
/** @import { Translate } from "../types.js" */

/**
 * Returns the position of a difference, and its causes if the eye would miss them.
 * @param {Translate} t
 * @param {Difference} difference
 */
export function differenceText(t, { pos, line, column, codePoints, causes }) {
  return [t("diff.position", { byte: pos + 1, line, column }), codePoints.join(" ≠ "),
    ...causes.map((cause) => t(`diff.${cause}`))].filter(Boolean).join("; ");
}

/**
 * Shows both versions of the line, with the first different character marked.
 * @param {Translate} t
 * @param {Difference} difference
 */
export function differenceView(t, { want, got, column }) {
  /** @param {string} line */
  const marked = (line) => {
    const points = [...line];
    // A combining mark stays with its letter.
    let [start, end] = [column - 1, column];
    while (start > 0 && /\p{M}/u.test(points[start] ?? "")) start--;
    while (/\p{M}/u.test(points[end] ?? "")) end++;
    return [points.slice(0, start).join(""),
      h("mark", null, showInvisibles(points.slice(start, end).join("")) || "⏎"),
      showInvisibles(points.slice(end).join(""))];
  };
  return h("dl", { class: "difference" }, [["diff.expected", want], ["diff.actual", got]].map(
    ([label, line]) => [h("dt", null, t(label ?? "")), h("dd", { translate: "no" },
      typeof line === "string" ? marked(line) : t("diff.no-line"))]));
}
