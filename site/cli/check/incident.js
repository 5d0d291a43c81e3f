// Checks an incident. The element's own code reads it, and the engine judges it.

import { callPlayground } from "../../runtime/calls.js";
import { checkRequest, labelText } from "../../ui/incident/markup.js";
import { suggestion } from "./scripts.js";
import { checkIcons } from "./slips.js";

/** @import { IncidentSource } from "../../ui/incident/markup.js" */
/** @import { Context } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Places } from "./places.js" */

/** @typedef {[change: number, choice: number]} Indexes */
/**
 * @typedef {object} Problem
 * @property {"script" | "goal" | "alert" | "change"} part
 * @property {number} line
 * @property {number} change its index, or -1
 * @property {number} choice its index, or -1
 * @property {Indexes | null} with the second choice of a pair
 * @property {string} message
 */
/**
 * @typedef {object} Verdict
 * @property {Problem[]} problems
 * @property {Problem[]} warnings
 * @property {Indexes[]} solutions
 * @property {Indexes[][]} solvingPairs
 */

/**
 * Reports an incident's problems, and notes each choice or pair that solves it.
 * @type {(context: Context, incident: IncidentSource, places: Places) => Promise<void>}
 */
export async function checkIncident(context, incident, places) {
  const { engine, report } = context;
  const { script, goal } = places.source;
  const alertTime = places.inAttribute(/** @type {Node} */ (incident.alert), "data-at", "", 1);
  await checkIcons(context, places.source, places);

  /** @type {unknown} */
  const answer = await callPlayground(engine, script, checkRequest(incident, goal), {});
  const { problems, warnings, solutions, solvingPairs } = /** @type {Verdict} */ (answer);
  for (const { part, line, change, choice, with: other, message } of problems) {
    const chosen = findChoices(incident, places, [[change, choice], other]);
    if (chosen) {
      report.error(chosen.place, `${chosen.name}: ${message}`);
    } else if (part === "script") {
      report.error(places.inScript(Math.max(line, 1)), message);
    } else if (part === "goal") {
      const advice = await suggestion(engine, goal, line);
      report.error(places.of("goal", goal, line), advice || message);
    } else {
      report.error(alertTime, message);
    }
  }
  for (const { change, choice, with: other, message } of warnings) {
    const chosen = findChoices(incident, places, [[change, choice], other]);
    if (chosen) report.warn(chosen.place, `${chosen.name}: ${message}`);
    else report.warn(alertTime, message);
  }
  for (const fix of [...solutions.map((single) => [single]), ...solvingPairs]) {
    const chosen = findChoices(incident, places, fix);
    if (chosen) report.note(chosen.place, `${chosen.name} solves the incident`);
  }
}

/**
 * Like findChoice, for one choice or a pair. The place is that of the first.
 * @param {IncidentSource} incident
 * @param {Places} places
 * @param {(Indexes | null)[]} indexes
 */
function findChoices(incident, places, indexes) {
  const [first, second] = indexes.map((each) => each && findChoice(incident, places, ...each));
  return first && second ? { ...first, name: `${first.name} with ${second.name}` } : first;
}

/**
 * Returns a choice's name and the place of its edit, or null if the indexes name none.
 * @param {IncidentSource} incident
 * @param {Places} places
 * @param {number} changeIndex
 * @param {number} choiceIndex
 */
function findChoice({ changes }, places, changeIndex, choiceIndex) {
  const change = changes[changeIndex];
  const choice = change?.choices[choiceIndex];
  if (!change || !choice) return null;
  const node = /** @type {Node} */ (choice.node);
  return {
    name: `"${labelText(change.label)}: ${labelText(choice.label)}"`,
    place: places.inAttribute(node, choice.set ? "data-set" : "data-run", "", 1),
  };
}
