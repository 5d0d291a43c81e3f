// The last item of a guide's list: its slider.

import { h } from "../base/dom.js";
import { describeValues } from "../source/slider-notation.js";
import { sliderWriting } from "../source/writing.js";
import { plain } from "./guide.js";

/** @import { Translate } from "../types.js" */
/** @import { Guide } from "./guide.js" */
/** @import { Slider } from "./slider.js" */

/** @type {(slider: Slider, value: number | string | undefined) => string} */
const withUnit = ({ words }, value) => `${value} ${words.unit}`.trim();

/**
 * Returns null for a guide without a slider. Its picture would give answers away, so in the course
 * it waits for the last step, and elsewhere it is locked while a guess is open.
 * @param {Translate} t
 * @param {Guide} guide
 * @param {string} [progress] of the download
 */
export function sliderItem(t, guide, progress = "") {
  const { slider, target, isAuthors } = guide;
  if (!slider) return null;
  const { values } = slider.plan;
  const isCurrent = slider.chosen !== undefined
    || guide.states().every(({ status }) => status === "done");
  // The course's list is drawn before its playground is there.
  const isWaiting = !isCurrent && (target?.player.layout.defersControls ?? !isAuthors);
  const isLocked = !isWaiting && guide.hasOpenGuess;
  const isNoteInPlayer = target?.player.layout.hasCaptions;
  const writing = isAuthors && target && sliderWriting(target.context.host);
  const lang = target?.context.lang;
  const widest = `${withUnit(slider, values.at(-1)).length}ch`;
  const hint = isLocked ? t("slider.locked") : t("slider.drag");
  const status = slider.isLoading && `${t("guide.loading")} ${progress}`;
  const classes = isWaiting ? "guide-slider is-waiting" : "guide-slider";

  return h("li", { "class": classes, "data-current": isCurrent, ...writing },
    h("div", { class: "slider-head" },
      h("span", { class: "slider-title" },
        h("span", { class: "guide-label" }, slider.words.label), " ",
        h("span", { class: "slider-value", vars: { widest } }, withUnit(slider, slider.value))),
      h("span", { class: "slider-hint", lang }, status || hint)),
    h("div", { class: "slider-track" },
      h("span", { "aria-hidden": true }, withUnit(slider, values[0])),
      rangeInput(slider, isLocked),
      h("span", { "aria-hidden": true }, withUnit(slider, values.at(-1))),
      isLocked && unlockButton(t, slider, lang),
      isWaiting && h("span", { class: "slider-turn" },
        t("slider.waiting", { number: guide.plan.steps.length }))),
    !isNoteInPlayer && h("div", { "class": "slider-note", "aria-live": "polite" }, slider.note),
    // An author's handout keeps its answers back, while the course prints all of them.
    !(isLocked && isAuthors) && paperNotes(slider));
}

/**
 * The input counts the stops, since the values need not be evenly spaced.
 * @param {Slider} slider
 * @param {boolean} isLocked
 */
function rangeInput(slider, isLocked) {
  const { values } = slider.plan;
  const index = values.indexOf(slider.value);
  const max = values.length - 1;
  const loadEnds = () => void slider.loadEnds();
  return h("input", {
    "type": "range", "min": 0, max, "value": String(index), "disabled": isLocked,
    "aria-label": plain(slider.words.label),
    "aria-valuetext": withUnit(slider, slider.value),
    "vars": { filled: `${100 * index / max}%` },
    "onpointerenter": loadEnds,
    "onfocus": loadEnds,
    oninput(/** @type {{ target: HTMLInputElement }} */ { target }) {
      slider.move(values[Number(target.value)] ?? slider.value);
    },
    onclick() { // a press on the thumb changes no value, but should show it
      if (!slider.chosen) slider.move(slider.value);
    },
  });
}

/**
 * @param {Translate} t
 * @param {Slider} slider
 * @param {string | undefined} lang
 */
function unlockButton(t, slider, lang) {
  const onclick = (/** @type {{ currentTarget: HTMLElement }} */ { currentTarget }) => {
    const input = currentTarget.parentElement?.querySelector("input");
    slider.move(slider.value);
    queueMicrotask(() => input?.focus()); // after the render that enables it
  };
  return h("button", { type: "button", class: "tool", lang, onclick }, t("slider.unlock"));
}

/**
 * Paper cannot be dragged, so it lists each whole sentence with the values at which it shows.
 * @param {Slider} slider
 */
function paperNotes(slider) {
  const { plan, words: { notes } } = slider;
  /** @type {Map<string, number[]>} by which of the notes show */
  const groups = new Map();
  for (const value of plan.values) {
    const key = notes.map(({ values }) => values.includes(value)).join();
    groups.set(key, [...groups.get(key) ?? [], value]);
  }
  return h("div", { class: "slider-notes" }, [...groups.values()].map((values) => {
    const range = describeValues(values, plan.values);
    const sentence = slider.noteAt(values[0] ?? plan.value, range);
    if (sentence.length === 0) return null;
    return h("p", null, h("b", null, withUnit(slider, range), ": "), sentence);
  }));
}
