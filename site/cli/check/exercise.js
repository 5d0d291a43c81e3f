// Warns of a lesson whose scripts play, but which a reader cannot use as its author meant.

import { controlOf } from "../../ui/base/control-table.js";
import { namesIn } from "../../ui/source/lesson.js";
import { descendants } from "../read/html.js";

/** @import { Outline } from "../../runtime/internal.js" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Node } from "../read/html.js" */
/** @typedef {{ part: string, text: string, message: string }} Warning `text` is in the part */

/**
 * @param {Node} element
 * @param {Source} source
 * @param {Outline} outline of the lesson's script
 * @returns {Warning[]}
 */
export function exerciseWarnings(element, source, { mode }) {
  const listed = "controls" in element.props ? source.controls : [];
  const ofControls = [whyUseless, whyHidden].flatMap((why) => listed.flatMap((control) => {
    const reason = why(control, source, mode);
    if (!reason) return [];
    return { part: "controls", text: control, message: `the control ${control} ${reason}` };
  }));
  return [...ofControls, ...forgottenSlot(element, source)];
}

/**
 * Returns why the lesson's commands rule a control out, or "".
 * @type {(control: string, source: Source, mode: Outline["mode"]) => string}
 */
function whyUseless(control, source, mode) {
  const allowed = namesIn(source.commands);
  const { commands, kafkaCommands = commands } = controlOf(control);
  const needed = mode === "kafka" ? kafkaCommands : commands;
  const missing = needed.filter((name) => !allowed.includes(name));
  if (allowed.length === 0 || missing.length === 0) return "";
  return `can never work: remove it, or add ${missing.join(" and ")} to commands`;
}

/**
 * Returns why the page never draws a control, or "".
 * @type {(control: string, source: Source, mode: Outline["mode"]) => string}
 */
function whyHidden(control, { controls, views }, mode) {
  const { kind, isKafkaOnly } = controlOf(control);
  if (!isKafkaOnly || !mode) return "";
  const canChangeMode = views.includes("script") || controls.includes("examples");
  if (mode !== "kafka" && !canChangeMode) return "needs config mode=kafka";
  return kind === "panel" && !views.includes("cluster") ? "needs cluster in views" : "";
}

/** @type {(element: Node, source: Source) => Warning[]} */
function forgottenSlot(element, { start, goal, solution }) {
  const hasBarePre = descendants(element).some(({ tag, props }) => tag === "pre" && !props.slot);
  if (!hasBarePre || Boolean(goal) === Boolean(solution)) return [];
  const missing = goal ? "solution" : "goal";
  return [{ part: "script", text: start, message: "a <pre> without a slot is the starting " +
    `script: if this one is the ${missing}, add slot="${missing}"` }];
}
