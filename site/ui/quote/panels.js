// Draws what a quote shows under its bar: a difference, and the whole output.

import { showInvisibles } from "../base/compare.js";
import { h } from "../base/dom.js";
import { isCutShort } from "./transcript.js";
import { mismatchNote } from "./verdict.js";

/** @import { Translate } from "../types.js" */
/** @import { Mismatch } from "./match.js" */
/** @import { Verdict } from "./verdict.js" */

/**
 * Shows the quoted line above the printed one, with the part that differs marked.
 * @param {Translate} t
 * @param {Mismatch} mismatch
 */
export function mismatchView(t, mismatch) {
  const { quoted, printed } = mismatch;
  const note = mismatchNote(t, mismatch);
  /** @type {(label: string, name: string, line: string, other: string) => any} */
  const row = (label, name, line, other) =>
    [h("dt", null, label), h("dd", { class: name, translate: "no" }, markDifference(line, other))];
  return h("div", { class: "quote-mismatch", part: "difference" },
    h("dl", null,
      !isCutShort(mismatch) && row(t("quote.quoted"), "quoted", quoted, printed ?? quoted),
      printed !== null && row(t("quote.printed"), "printed", printed, quoted)),
    note && h("p", null, note));
}

/**
 * Marks what lies between the start and the end that two lines have in common.
 * @param {string} line
 * @param {string} other
 */
function markDifference(line, other) {
  // A number is marked as a whole, and a combining mark stays with its letter.
  const split = (/** @type {string} */ text) =>
    showInvisibles(text).match(/\d+|\u2039U\+\w+\u203a|\P{M}\p{M}*|\p{M}+/gu) ?? [];
  const [own, others] = [split(line), split(other)];
  const shorter = Math.min(own.length, others.length);
  let start = 0;
  while (start < shorter && own[start] === others[start]) start++;
  let tail = 0;
  while (start + tail < shorter && own.at(-1 - tail) === others.at(-1 - tail)) tail++;
  const end = own.length - tail;
  return [own.slice(0, start).join(""), start < end && h("mark", null, own.slice(start, end)),
    own.slice(end).join("")];
}

/**
 * Shows everything that a run printed, scrolled to the quoted lines.
 * @param {Translate} t
 * @param {Verdict} verdict
 * @param {boolean} isCurrent false once the reader has edited the command of that run
 */
export function outputView(t, verdict, isCurrent) {
  const { run, ranges, state } = verdict;
  const lines = run.lines.map((line, i) => {
    const isQuoted = ranges.some(({ start, end }) => start <= i && i < end);
    return h(isQuoted ? "mark" : "span", null, `${line}\n`);
  });
  return h("div", { "class": "quote-printed", "data-state": isCurrent && state },
    h("pre", { "part": "output", "role": "group", "tabindex": 0, "aria-label": t("tab.output"),
      "lang": run.lang, "translate": "no", "key": verdict,
      "mount": scrollToQuote }, h("code", null, lines)));
}

/**
 * Scrolls the output so that two lines show above the quoted ones.
 * @param {HTMLElement} pre which is not in the page yet
 */
function scrollToQuote(pre) {
  queueMicrotask(() => {
    const first = pre.querySelector("mark");
    if (first) pre.scrollTop = first.offsetTop - 2 * first.offsetHeight;
  });
}
