// Warns of a lesson whose scripts play, but which a reader cannot use as its author meant.

import { callPlay } from "../runtime/calls.js";
import { KAFKA_ONLY, commandsOf, kafkaCommandsOf } from "../ui/playground/action-tables.js";
import { namesIn } from "../ui/playground/lesson.js";
import { descendants } from "./html.js";

/** @import { Source } from "../ui/playground/source.js" */
/** @import { Context } from "./check.js" */
/** @import { Node } from "./html.js" */
/** @typedef {{ part: string, text: string, message: string }} Warning `text` is in the part */

/**
 * Returns the first word of each line that is no comment.
 * @param {string} script
 * @returns {string[]}
 */
export const commandsIn = (script) => script.toLowerCase().match(/(?<=^\s*)[a-z]+/gm) ?? [];

/** @type {(context: Context, element: Node, source: Source) => Promise<Warning[]>} */
export async function exerciseWarnings({ engine }, element, source) {
  if (!("controls" in element.props)) return forgottenSlot(element, source);
  const { story } = await callPlay(engine, source.script, { story: true });
  const isKafka = Boolean(story?.setup.some(({ table }) => table === "controllers"));
  // A script with a syntax error has no mode.
  const hidden = story?.steps[0] ? hiddenControls(source, isKafka) : [];
  return [...uselessControls(source, isKafka), ...hidden, ...forgottenSlot(element, source)];
}

/** @type {(source: Source, isKafka: boolean) => Warning[]} */
function hiddenControls({ controls, views }, isKafka) {
  // With the editor or the examples, a reader may change the mode.
  const mayBeKafka = isKafka || views.includes("script") || controls.includes("examples");
  return controls.filter((control) => KAFKA_ONLY.includes(control)).flatMap((control) => {
    const lacksView = ["run", "settings"].includes(control) && !views.includes("cluster");
    const need = mayBeKafka ? lacksView && "cluster in views" : "config mode=kafka";
    return !need ? []
      : { part: "controls", text: control, message: `the control ${control} needs ${need}` };
  });
}

/** @type {(source: Source, isKafka: boolean) => Warning[]} */
function uselessControls({ commands, controls }, isKafka) {
  if (!commands) return [];
  return controls.flatMap((control) => {
    const missing = (isKafka ? kafkaCommandsOf : commandsOf)(control)
      .filter((name) => !namesIn(commands).includes(name));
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
