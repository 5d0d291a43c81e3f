// Transcripts as text that wraps: the last step under the picture, and the expected output.

import { scroller } from "../controls.js";
import { h } from "../dom.js";

/** @import { Translate } from "../types.js" */
/** @import { Playground } from "./playground.js" */

const MAX_CAPTION_LINES = 12;
/** One line, or all the lines of a table. */
const BLOCK = /^ {4}.*(?:\n {4}.*)*|^.+/gm;
/** An actor of one or two words, and what it does. */
const EVENT = /^ {2}(\S+ \S+(?= {2})|\S+) +(.*)/;

/**
 * Puts each line's actor in a column of its own. Tables keep their columns, and scroll.
 * @param {Translate} t
 * @param {string} text
 */
const lines = (t, text) => text.match(BLOCK)?.map((block) => {
  const [, actor, event] = EVENT.exec(block) ?? [];
  if (actor) return h("p", null, h("b", null, actor), " ", h("span", null, event));
  const pre = h("pre", { translate: "no" }, block.replace(/^ {4}/gm, ""));
  return block.startsWith("    ") ? scroller(t("play.transcript"), pre) : pre;
});

/** @param {Playground} playground */
export function captionView({ t, model }) {
  const all = model.step?.text.trimEnd().split("\n") ?? [];
  return h("div", { class: "caption", "aria-live": "polite", "aria-atomic": true },
    lines(t, all.slice(0, MAX_CAPTION_LINES).join("\n")), all.length > MAX_CAPTION_LINES && "…");
}

/**
 * The expected transcript. A step is marked once a run has printed it, or something else.
 * @param {Playground} playground
 * @param {Uint8Array} expected
 */
export function expectedView({ t, steps, cursor, isStepping }, expected) {
  const texts = new TextDecoder().decode(expected).split(/\n(?=> )/);
  return h("div", { part: "output", class: "output caption", role: "group",
    "aria-label": t("play.expected") }, texts.map((text, i) => {
    const step = i < cursor && steps?.[i];
    const state = !step ? "" : step.text === text ? "same" : "differs";
    return h("div", { class: "line", "data-state": state, vars: { index: isStepping ? 0 : i } },
      lines(t, text));
  }));
}
