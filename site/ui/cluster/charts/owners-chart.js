// A lesson's chart of a rebalance: a row for each member, with a bar for each of its periods.

import { h } from "../../base/dom.js";
import { DASHED, label, rect } from "../../stage/shapes.js";
import { SECOND, durationText } from "./axis.js";

/** @import { Translate } from "../../types.js" */
/** @import { Axis } from "./axis.js" */
/** @import { Owners, Period } from "./owners.js" */

const TOP = 6;
const PITCH = 25;
const BAR_HEIGHT = 21;
/** A shorter period is only a step of a handover. */
const LEAST_MS = SECOND / 2;
const LOOKS = {
  working: { fill: "indigo", outline: "indigo", ink: "sheet", stroke: {} },
  stuck: { fill: "wash", outline: "soft", ink: "ink", stroke: {} },
  waiting: { fill: "cut-bg", outline: "cut", ink: "cut", stroke: DASHED },
};

/**
 * Returns a member's bars up to a time, each with the forms of its text, the longest first.
 * @param {Translate} t
 * @param {Period[]} periods
 * @param {number} untilMs
 */
function barsOf(t, periods, untilMs) {
  return periods.flatMap(({ fromMs, activity, partitions }, i) => {
    const toMs = Math.min(periods[i + 1]?.fromMs ?? untilMs, untilMs);
    if (activity === "absent" || toMs - fromMs < LEAST_MS) return [];
    const list = partitions.map((number) => `P${number}`).join(" ");
    const time = durationText(t, Math.round((toMs - fromMs) / SECOND) * SECOND);
    const forms = {
      working: [list],
      stuck: [list && t("cluster.charts.owners.stuck", { list }),
        t("cluster.charts.owners.stuck.short")],
      waiting: [t("cluster.charts.owners.waiting", { time }),
        t("cluster.charts.owners.waiting.short", { time }), time],
    }[activity];
    return { fromMs, toMs, activity, forms: forms.filter(Boolean) };
  });
}

/**
 * Returns a line for each member, for screen readers.
 * @type {(t: Translate, owners: Owners, untilMs: number) => string[]}
 */
export const describeOwners = (t, owners, untilMs) => [...owners.periods].map(([id, periods]) =>
  `${owners.nameOf(id)}: ${barsOf(t, periods, untilMs).map(({ forms }) => forms[0]).join("; ")}`);

/**
 * @param {Translate} t
 * @param {Owners} owners
 * @param {Axis} axis
 * @param {number} untilMs
 */
export function ownersView(t, owners, { left, xOf }, untilMs) {
  return h("g", { "data-chart": "owners" }, [...owners.periods].map(([id, periods], row) => {
    const y = TOP + row * PITCH;
    const middle = y + BAR_HEIGHT / 2;
    const bars = barsOf(t, periods, untilMs).map(({ fromMs, toMs, activity, forms }) => {
      const { fill, outline, ink, stroke } = LOOKS[activity];
      const box = { x: xOf(fromMs) + 1, y, w: xOf(toMs) - xOf(fromMs) - 2, h: BAR_HEIGHT };
      return [rect(box, 3, fill, outline, stroke),
        label([...forms, ""], box.x + box.w / 2, middle,
          { colour: ink, weight: 600, max: Math.max(box.w - 2, 0) })];
    });
    return h("g", null,
      label(owners.nameOf(id), left - 5, middle, { anchor: "end", max: left - 7 }), bars);
  }));
}
