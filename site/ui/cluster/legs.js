// Paces a story that plays by its clock. It is cut into legs at each new headline, and a leg slows
// down for as much of its headline as there is time to read.

import { readingMs } from "../player/pacing.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Recording } from "../player/recording.js" */

/** @typedef {StoryTables["headlines"]} Headline */
/** @typedef {{ count: number, ms: number }} Place so many events have happened, at that time */
/**
 * @typedef {object} Leg
 * @property {Place} from
 * @property {Place} to
 * @property {Headline} headline
 * @property {number} takesMs of the reader's time
 * @property {"nothing" | "lead" | "all"} says how much of the headline shows
 */

/** @type {Headline} */
export const SILENCE = { lead: "", rest: "" };
/** The part of the time that is shared out by the story's clock. The rest is for reading. */
const MOTION = 0.55;

/** @type {(recording: Recording, count: number) => Headline} */
export const headlineAt = (recording, count) =>
  recording.stateAt(count).headlines.get("now") ?? SILENCE;

/** @param {Headline} headline */
export const textOf = ({ lead, rest }) => `${lead} ${rest}`.trim();

/**
 * A headline in which only a figure has changed need not be read again.
 * @param {Headline} headline
 */
export const gistOf = (headline) => textOf(headline).replace(/\b\d[\d.,]*/g, "");

/**
 * @param {Recording} recording
 * @param {Place} from
 * @param {Place} to
 * @param {number} lastCut the count of events at which the last leg begins, at the latest
 */
function cut(recording, from, to, lastCut) {
  /** @type {Leg} */
  let leg = { from, to, headline: headlineAt(recording, from.count), takesMs: 0, says: "nothing" };
  const legs = [leg];
  for (let count = from.count + 1; count <= Math.min(to.count, lastCut); count++) {
    const change = recording.events[count - 1]?.changes.findLast((c) => c.table === "headlines");
    const headline = { ...leg.headline, ...change?.set };
    if (count < lastCut && (!change || gistOf(headline) === gistOf(leg.headline))) continue;
    leg.to = { count, ms: recording.msAt(count) };
    leg = { ...leg, from: leg.to, to, headline };
    legs.push(leg);
  }
  return legs;
}

/**
 * @param {Recording} recording
 * @param {Place} from
 * @param {Place} to
 * @param {{ totalMs: number, keyCount: number }} options the most that all may take, and the count
 *   of events from which a key event's sentence shows in place of headlines
 */
export function legsOf(recording, from, to, { totalMs, keyCount }) {
  const legs = cut(recording, from, to, keyCount);
  const rate = Math.max(1, (to.ms - from.ms) / (MOTION * totalMs));
  for (const leg of legs) leg.takesMs = (leg.to.ms - leg.from.ms) / rate;
  /** @type {Leg} its words stay anyway */ (legs.at(-1)).says = "all";

  let spareMs = totalMs - (to.ms - from.ms) / rate;
  const longestFirst = legs.slice(0, -1).filter(({ takesMs }) => takesMs > 0)
    .sort((a, b) => b.takesMs - a.takesMs);
  for (const says of /** @type {const} */ (["lead", "all"])) {
    for (const leg of longestFirst) {
      const text = says === "lead" ? leg.headline.lead : textOf(leg.headline);
      const extraMs = Math.max(0, readingMs(text) - leg.takesMs);
      if (extraMs > spareMs) continue;
      spareMs -= extraMs;
      Object.assign(leg, { says, takesMs: leg.takesMs + extraMs });
    }
  }
  return legs;
}
