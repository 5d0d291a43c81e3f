// An incident's goals, as they stand at the playhead.

import { h } from "../dom.js";
import { timeText } from "../evidence/clock.js";
import { icon } from "../stage/shapes.js";

/** @import { IncidentGoal } from "../../runtime/internal.js" */
/** @import { ClockPlayhead } from "../cluster/playhead.js" */
/** @import { Translate } from "../types.js" */
/** @import { IncidentSession } from "./session.js" */

const ICONS = { met: "ok", missed: "cross", open: "clock" };

/**
 * Returns a goal's last point at or before a time. Before its first point, a goal is open.
 * @param {IncidentGoal} goal
 * @param {number} ms
 * @returns {Omit<IncidentGoal["points"][0], "timeMs">}
 */
export const pointAt = ({ points }, ms) =>
  points.findLast(({ timeMs }) => timeMs <= ms) ?? { state: "open", text: "" };

/**
 * @param {Translate} t
 * @param {IncidentSession} session
 * @param {ClockPlayhead} clock
 * @param {number | null} clockMs the time of day at the start
 */
export function goalsView(t, { shown, original, lastReplay, isSolved }, clock, clockMs) {
  if (!shown?.incident) return null;
  const time = timeText(clock.nowMs - clock.recording.startMs, clockMs);
  const run = t(shown !== original ? "incident.run.replay" : "incident.run.original");
  const moment = lastReplay ? `${run}, ${time}` : t("incident.at", { time });
  const items = shown.incident.goals.map((goal) => {
    const { state, text } = pointAt(goal, clock.nowMs);
    return h("li", { "data-state": state },
      h("span", { "role": "img", "aria-label": t(`incident.goal.${state}`) },
        icon(ICONS[state], 16)),
      h("span", { dir: "auto" }, goal.label), " ",
      h("b", null, text && `(${text})`));
  });
  return [
    h("p", null, h(isSolved ? "small" : "b", null, t("incident.goals")), " ",
      h("small", null, moment)),
    h("ul", { "aria-label": t("incident.goals") }, items),
  ];
}

/**
 * Returns the goals that end differently in a replay, apart from those that both runs meet.
 * @param {IncidentGoal[]} original
 * @param {IncidentGoal[]} replayed
 */
export const changedGoals = (original, replayed) => replayed.flatMap((goal, i) => {
  const from = pointAt(original[i] ?? goal, Infinity);
  const to = pointAt(goal, Infinity);
  const hasFlipped = from.state !== to.state;
  if (!hasFlipped && (to.state === "met" || from.text === to.text)) return [];
  const kind = hasFlipped ? `now-${to.state}` : "still-missed";
  return [{ kind, label: goal.label, values: `${from.text} → ${to.text}` }];
});

/**
 * Says what a failed replay has changed.
 * @param {Translate} t
 * @param {IncidentSession} session
 */
export function comparisonView(t, { original, lastReplay }) {
  if (!original?.incident || !lastReplay?.answer.incident) return null;
  const lines = changedGoals(original.incident.goals, lastReplay.answer.incident.goals)
    .map(({ kind, label, values }) => h("p", null,
      t(`incident.compared.${kind}`), " ", h("bdi", null, label), " ",
      h("span", null, `(${values})`)));
  return h("div", { class: "comparison" }, h("b", null, t("incident.compared")),
    lines.length > 0 ? lines : h("p", null, t("incident.compared.same")));
}
