// A guide's steps and scripts, and which commands each step plays.

import { HEADLINE } from "../player/key-event.js";

/** @import { SliderPlan } from "./slider.js" */

/**
 * A guide as scripts/site/content/guide compiles it, which explains the fields.
 * @typedef {object} Plan
 * @property {PlanStep[]} steps
 * @property {Track[]} tracks
 * @property {SliderPlan} [slider]
 */
/**
 * @typedef {{ track: number, switch?: string, wasOn?: boolean, key?: string, open?: string,
 *   guess?: { id: string, right: number, on?: string[] } }} PlanStep
 */
/** @typedef {{ script: string, first: number, bounds: number[], commands: string[] }} Track */

/** @type {(plan: Plan, index: number) => PlanStep} */
export const stepAt = ({ steps }, index) => /** @type {PlanStep} */ (steps[index]);

/** @type {(plan: Plan, index: number) => Track} */
export const trackAt = ({ tracks }, index) => /** @type {Track} */ (tracks[index]);

/**
 * Reports whether a step is a switch that is flipped on a track.
 * @type {(plan: Plan, index: number, track: number) => boolean}
 */
export function isFlipped(plan, index, track) {
  const step = plan.steps[index];
  return Boolean(step?.switch && step.track <= track && trackAt(plan, track).first <= index);
}

/**
 * Reports whether a track plays a step with a later switch flipped.
 * @type {(plan: Plan, index: number, track: number) => boolean}
 */
export const isSwitched = (plan, index, track) => trackAt(plan, track).first <= index
  && plan.steps.some((_, later) => later > index && isFlipped(plan, later, track));

/**
 * Returns the commands that a step plays on a track. Its own key event is for its own story.
 * @param {Plan} plan
 * @param {number} index
 * @param {number} track
 */
export function rangeOf(plan, index, track) {
  const step = stepAt(plan, index);
  const { first, bounds } = trackAt(plan, track);
  const [from = 0, to = 0] = step.switch ? [bounds[0], bounds[index - first]]
    : bounds.slice(index - first);
  const isOwn = track >= step.track && !isSwitched(plan, index, track);
  const hasKey = isOwn || step.key === HEADLINE; // every story has a headline
  return { from, to, key: hasKey && step.key || "", open: step.open ?? "" };
}
