// What next(), back() and seek() go through: a guide's steps, or else the story's own.

import { h } from "../base/dom.js";
import { sliderItem } from "../guide/slider-item.js";
import { stepItems } from "../guide/step-list.js";
import { keyEventOf } from "../player/key-event.js";
import { PACES } from "../player/pacing.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Guide } from "../guide/guide.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Event } from "../player/recording.js" */
/** @import { Translate, Walk } from "../types.js" */

/** @type {Walk} With it, a clicker's keys go to the slide deck. */
export const NO_STEPS =
  { step: 0, count: 0, hasNext: false, next() {}, seek() {}, view: () => null };

/**
 * In a presentation, a step's question takes a press of its own. A slider is the last step.
 * @param {Translate} t
 * @param {Guide} guide
 * @returns {Walk}
 */
export function guideWalk(t, guide) {
  const { posed, slider, plan: { steps } } = guide;
  const count = slider ? steps.length + 1 : steps.length;
  const begun = slider?.chosen ? count : guide.begun;
  const isPosed = posed === begun;
  const step = isPosed ? begun + 1 : begun;
  const asks = guide.isPresented && steps[begun]?.guess && !isPosed;
  return {
    step, count, hasNext: begun < count,
    next() {
      if (begun === steps.length) slider?.move(slider.value);
      else if (asks) guide.pose(begun);
      else guide.advance(begun);
    },
    seek(target) {
      if (target > steps.length) slider?.move(slider.value);
      else guide.restAfter(target);
    },
    view() {
      const items = [...stepItems(t, guide), sliderItem(t, guide)]; // all are there, for paper
      return h("ol", { part: "steps", class: "guide words" }, items.map((item, i) =>
        item && h("li", { ...item.props, "data-shown": i === step - 1 }, item.children)));
    },
  };
}

/**
 * @param {Player} player
 * @param {(event: Event) => Child} labelOf
 * @param {(event: Event) => boolean} [endsStep] besides the end of a command or a section
 * @param {{ first: number, last: number }} [limits] in beats
 * @returns {Walk}
 */
export function storyWalk(player, labelOf, endsStep, { first, last } = player.limits) {
  const { beats, target } = player.playhead;
  const ends = beats.slice(first, last).flatMap(({ event }, i, all) =>
    endsStep?.(event) || event.step !== all[i + 1]?.event.step ? first + i + 1 : []);
  const starts = [first, ...ends].slice(0, -1);
  const step = starts.filter((start) => start < target).length;
  const event = beats[starts[step - 1] ?? -1]?.event;
  const play = (/** @type {number} */ index) => {
    player.moveTo(starts[index] ?? first);
    player.playTo(ends[index] ?? first, PACES.press, keyEventOf);
  };
  return {
    step, count: ends.length, hasNext: step < ends.length,
    next: () => play(step),
    seek(count) {
      play(count - 1);
      player.finish();
    },
    view: () => event && h("p", { class: "step-title" }, labelOf(event)),
  };
}
