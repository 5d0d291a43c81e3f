// The direction and language of an author's words. The element around them is left to right, in
// Thai or English.

import { languageTagOf } from "../base/i18n.js";
import { labelOf, slotted } from "../base/slots.js";

/** @import { Markup } from "./lesson.js" */

/** @typedef {{ dir: string, lang: string }} Writing */

/**
 * A child that no slot shows has no computed style, so only the host's is read.
 * @param {Element} host
 * @param {Element} part the host, or an element inside it
 * @returns {Writing}
 */
function writingOf(host, part = host) {
  const marked = part.closest("[dir]");
  const own = marked !== host && host.contains(marked) && marked?.getAttribute("dir");
  return { dir: own || getComputedStyle(host).direction, lang: languageTagOf(part) };
}

/**
 * Gives the copies of a slot's elements what the originals inherit.
 * @param {{ host: HTMLElement, course: object | null }} context
 * @param {"task" | "alert" | "hint" | "explanation"} slot
 * @param {Markup[]} copies
 * @returns {Markup[]}
 */
export const asWritten = ({ host, course }, slot, copies) => course ? copies
  : copies.map((copy, i) =>
    ({ ...copy, props: { ...copy.props, ...writingOf(host, slotted(host, slot)[i]) } }));

/**
 * Returns the attributes for each part of an author's step.
 * @param {Element} host
 * @param {number} index
 */
export function stepWriting(host, index) {
  const step = slotted(host, "step")[index] ?? host;
  return { step: writingOf(host, step), label: writingOf(host, labelOf(step) ?? step),
    question: writingOf(host, slotted(step, "question")[0] ?? step),
    choices: slotted(step, "choice").map((choice) => writingOf(host, choice)) };
}

/** @param {Element} host */
export const sliderWriting = (host) => writingOf(host, slotted(host, "slider")[0]);
