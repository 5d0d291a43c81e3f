// An incident's goals, as they stand at the playhead.

import { h } from "../base/dom.js";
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
 * Returns the goals that stand in for the engine's until the first run, so that nothing moves then.
 * @type {(goal: string) => IncidentGoal[]}
 */
export const unplayedGoals = (goal) => [...goal.matchAll(/^\s*expect .*?\s#\s*(.*)/gm)]
  .map(([, label = ""]) => ({ label, points: [] }));

/**
 * @param {Translate} t
 * @param {IncidentSession} session
 * @param {ClockPlayhead | null} clock
 * @param {{ goal: string, clockMs: number | null }} written clockMs is the time of day at the start
 */
export function goalsView(t, { shown, original, lastReplay, isSolved }, clock, written) {
  const time = clock && timeText(clock.nowMs - clock.recording.startMs, written.clockMs);
  const run = t(shown !== original ? "incident.run.fix" : "incident.run.original");
  const moment = lastReplay ? `${run}, ${time}` : t("incident.at", { time });
  const isCompared = shown !== original && clock?.isAtEnd;
  const items = (shown?.incident?.goals ?? unplayedGoals(written.goal)).map((goal, i) => {
    const { state, text } = pointAt(goal, clock?.nowMs ?? 0);
    const earlier = pointAt(original?.incident?.goals[i] ?? goal, Infinity).text;
    const value = isCompared && earlier !== text
      ? [earlier, text].map((each) => each.replaceAll(" ", "\u00A0")).join(" → ") : text;
    return h("li", { "data-state": state },
      h("span", { "role": "img", "aria-label": t(`incident.goal.${state}`) },
        icon(ICONS[state], 16)),
      h("span", { dir: "auto" }, goal.label), " ",
      h("b", null, value && `(${value})`));
  });
  return [
    h("p", null, h(isSolved ? "small" : "b", null, t("incident.goals")), " ",
      h("small", null, time && moment)),
    h("ul", { "aria-label": t("incident.goals") }, items),
  ];
}
