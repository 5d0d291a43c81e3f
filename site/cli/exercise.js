// Warns of a lesson whose scripts play, but which a reader cannot use as its author meant.

import { commandsOf } from "../ui/playground/action-tables.js";
import { namesIn } from "../ui/playground/lesson.js";
import { descendants } from "./html.js";

/** @import { Source } from "../ui/playground/source.js" */
/** @import { Node } from "./html.js" */
/** @typedef {{ part: string, text: string, message: string }} Warning `text` is in the part */

/**
 * Returns the first word of each line that is no comment.
 * @param {string} script
 * @returns {string[]}
 */
export const commandsIn = (script) => script.toLowerCase().match(/(?<=^\s*)[a-z]+/gm) ?? [];

/** @type {(element: Node, source: Source) => Warning[]} */
export const exerciseWarnings = (element, source) => [...uselessControls(element, source),
  ...forgottenSlot(element, source)];

/** @type {(element: Node, source: Source) => Warning[]} */
function uselessControls({ props }, { commands, controls }) {
  if (!commands || !("controls" in props)) return [];
  return controls.flatMap((control) => {
    const missing = commandsOf(control).filter((name) => !namesIn(commands).includes(name));
    return missing.length === 0 ? [] : { part: "controls", text: control, message: "the control " +
      `${control} can never work: remove it, or add ${missing.join(" and ")} to commands` };
  });
}

/** @type {(element: Node, source: Source) => Warning[]} */
function forgottenSlot(element, { start, goal, solution }) {
  const hasBarePre = descendants(element).some(({ tag, props }) => tag === "pre" && !props.slot);
  if (!hasBarePre || Boolean(goal) === Boolean(solution)) return [];
  const missing = goal ? "solution" : "goal";
  return [{ part: "script", text: start, message: "a <pre> without a slot is the starting " +
    `script: if this one is the ${missing}, add slot="${missing}"` }];
}
