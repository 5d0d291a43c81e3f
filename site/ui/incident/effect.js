// Says what a failed fix has changed in the run.

import { changedCharts } from "../evidence/compare.js";
import { valueText } from "../evidence/readings.js";
import { pointAt } from "./goals.js";

/** @import { IncidentGoal } from "../../runtime/internal.js" */
/** @import { Recording } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {{ goals: IncidentGoal[], recording: Recording }} Run */

const MAX_CHARTS = 2;

/**
 * Returns a sentence about the goals, and then one for each of the first charts with a new peak.
 * The list of goals has their numbers.
 * @param {Translate} t
 * @param {Run} before
 * @param {Run} after
 * @param {string[]} firstCharts
 * @returns {string[]}
 */
export function describeEffect(t, before, after, firstCharts) {
  const charts = changedCharts(before.recording, after.recording, firstCharts);
  if (charts.length === 0 && JSON.stringify(before.goals) === JSON.stringify(after.goals)) {
    return [t("incident.effect.none")];
  }
  // A rate is drawn as an average, so its chart does not show its peak.
  const peaks = charts.filter(({ chart }) => chart.kind !== "rate" && !chart.isSplit)
    .map(({ chart, from, to }) =>
      ({ chart, from: valueText(t, chart, from), to: valueText(t, chart, to) }))
    .filter(({ from, to }) => from !== to)
    .slice(0, MAX_CHARTS)
    .map(({ chart, ...values }) => {
      const key = chart.kind === "total" ? "incident.changed" : "incident.effect.peak";
      return t(key, { label: t(`evidence.chart.${chart.name}`), ...values });
    });
  return [goalsText(t, endsOf(before), endsOf(after)), ...peaks];
}

/** @param {Run} run */
const endsOf = ({ goals }) => goals.map((goal) => pointAt(goal, Infinity));

/** @type {(t: Translate, from: ReturnType<typeof endsOf>, to: typeof from) => string} */
function goalsText(t, from, to) {
  if (to.some(({ state }, i) => state === "missed" && from[i]?.state === "met")) {
    return t("incident.effect.worse");
  }
  if (to.some(({ state }, i) => state !== from[i]?.state)) return t("incident.effect.better");
  const hasMoved = to.some(({ state, text }, i) => state !== "met" && text !== from[i]?.text);
  return t(hasMoved ? "incident.effect.moved" : "incident.effect.same");
}
