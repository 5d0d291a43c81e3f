// Reads an author's slot="slider", and finds the mistakes in it. It needs no DOM.

import { shorten } from "../base/i18n.js";
import { dedent, descendants, namesIn, textOf } from "./lesson.js";
import {
  MAX_REPEATS, MAX_VALUES, REPEAT_MARK, VALUE_MARK, listValues, selectValues,
} from "./slider-notation.js";

/** @import { SliderPlan, SliderWords } from "../guide/slider.js" */
/** @import { Translate } from "../types.js" */
/** @import { Content, Markup } from "./lesson.js" */

/** @typedef {{ plan: SliderPlan, words: SliderWords }} SliderSource */
/** @typedef {{ node: Markup, attribute: string, message: string }} Mistake */

/** @type {(parent: Markup, slot: string) => Markup[]} */
const slotted = (parent, slot) => descendants(parent).filter(({ props }) => props.slot === slot);

/**
 * @param {Markup} element the playground
 * @returns {SliderSource | null}
 */
export function readSlider(element) {
  const [slider] = slotted(element, "slider");
  if (!slider) return null;
  const plan = planOf(slider);
  const label = labelOf(slider);
  const notes = piecesOf(slider, label).map((piece) => {
    if (typeof piece === "string" || piece.props.slot !== "note") {
      return { values: plan.values, words: [piece] };
    }
    return { values: valuesOfNote(piece, plan), words: piece.children };
  });
  const unit = slider.props["data-unit"]?.trim() ?? "";
  return { plan, words: { label: label?.children ?? [], unit, notes } };
}

/**
 * @param {Markup} slider
 * @returns {SliderPlan}
 */
function planOf({ props }) {
  const values = listValues(props["data-values"] ?? "");
  return {
    values,
    value: Number(props["data-value"]?.trim() || values[0]),
    script: dedent(props["data-script"] ?? ""),
    run: dedent(props["data-run"] ?? ""),
    key: namesIn(props["data-key-event"] ?? "").join(" "),
    open: props["data-open"]?.trim() ?? "",
  };
}

/** @type {(note: Markup, plan: SliderPlan) => number[]} */
export const valuesOfNote = ({ props }, { values }) =>
  selectValues(props["data-values"] ?? "", values);

/**
 * Returns the first bold text outside the notes.
 * @param {Markup} slider
 */
function labelOf(slider) {
  const inNotes = slotted(slider, "note").flatMap((note) => [note, ...descendants(note)]);
  return descendants(slider)
    .find((node) => ["b", "strong"].includes(node.tag) && !inNotes.includes(node));
}

/**
 * Returns the notes and the words around them. A list or a paragraph that wraps them is left out.
 * @param {Markup} parent
 * @param {Markup | undefined} label
 * @returns {Content}
 */
function piecesOf(parent, label) {
  return parent.children.flatMap((child) => {
    if (child === label) return [];
    if (typeof child === "string") return [child];
    const isWrapper = descendants(child)
      .some((node) => node === label || node.props.slot === "note");
    return isWrapper ? piecesOf(child, label) : [child];
  });
}

/**
 * Returns the first mistake in a playground's slider, or null.
 * @param {Translate} t
 * @param {Markup} element the playground
 * @returns {Mistake | null}
 */
export function sliderMistake(t, element) {
  const [slider, second] = slotted(element, "slider");
  if (!slider) return null;
  const plan = planOf(slider);
  const lines = plan.script + plan.run;
  const label = labelOf(slider);
  const notes = slotted(slider, "note");

  /** @type {(node: Markup, attribute: string, key: string, max?: number) => Mistake} */
  const mistake = (node, attribute, key, max) => {
    const value = shorten(node.props[attribute] ?? "");
    return { node, attribute, message: t(key, { value, max, allowed: plan.values.join(" ") }) };
  };

  if (second) return mistake(second, "slot", "slider.second");
  if (slotted(element, "step").length === 0) return mistake(slider, "slot", "slider.no-steps");
  if (!label || !textOf(label).trim()) return mistake(slider, "slot", "slider.no-label");
  if (plan.values.length === 0) {
    return mistake(slider, "data-values", "slider.bad-values", MAX_VALUES);
  }
  if (!plan.values.includes(plan.value)) return mistake(slider, "data-value", "slider.bad-start");
  const hasPlaceholder = lines.includes(VALUE_MARK) || lines.includes(REPEAT_MARK);
  if (!plan.run || !hasPlaceholder) return mistake(slider, "data-run", "slider.bad-run");
  if (lines.includes(REPEAT_MARK) && Math.max(...plan.values) > MAX_REPEATS) {
    return mistake(slider, "data-values", "slider.too-many-repeats", MAX_REPEATS);
  }
  for (const note of slotted(element, "note")) {
    if (!notes.includes(note)) return mistake(note, "slot", "slider.stray-note");
    if (slotted(note, "note").length > 0) return mistake(note, "slot", "slider.unclosed-note");
    if (valuesOfNote(note, plan).length === 0) {
      return mistake(note, "data-values", "slider.bad-note");
    }
  }
  return null;
}
