// Says why an author's playground has nothing in it. It is a notice and no error, since the page's
// own script may yet fill the element or run it. The course's build rules all of this out.

import { commandsOf, controlNames, isSwitch } from "../../ui/base/control-table.js";
import { translator } from "../../ui/base/i18n.js";
import { Playground } from "../../ui/playground/playground.js";
import { addressOf } from "../../ui/saved/address.js";
import { adoptExampleWork } from "../../ui/saved/former-examples.js";
import { namesIn } from "../../ui/source/lesson.js";
import { readSource } from "../../ui/source/source.js";
import { SWEEPS } from "../../ui/sweeps/sweeps.js";

/** @import { ControlState, PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Call, Context } from "../../ui/types.js" */

const PARTS = "[slot=step][data-run], :is(pre, script):is([slot=setup], [slot=goal])";

/**
 * Returns the key of the message for markup that could not be repaired, or "".
 * @param {HTMLElement} host
 */
function markupFault(host) {
  if (host.querySelector("pre :is(h1, h2, h3)")) return "empty.heading";
  const root = /** @type {ParentNode} */ (host.getRootNode());
  const all = [...root.querySelectorAll(`klog-playground, ${PARTS}`)];
  const next = all.slice(all.indexOf(host)).find((each) => !host.contains(each));
  return next?.matches(PARTS) ? "empty.outside" : "";
}

/**
 * Reports whether the reader can give an empty script its first command, as in free play.
 * @param {Source} source
 * @param {ControlState} [state] until the engine has answered, any control may work
 */
function canBegin({ controls, views, commands }, state) {
  const all = controlNames();
  const ready = state ? [...state.ready, ...state.readyWithRecord, ...all.filter(isSwitch),
    ...state.brokers.flatMap((broker) => broker.ready)] : all;
  if (controls.some((control) => control === "examples" || ready.includes(control))) return true;
  const usable = ready.flatMap(commandsOf);
  const withControl = all.flatMap(commandsOf);
  /** @param {string} command nothing is known about one that no control writes */
  const mayRun = (command) => usable.includes(command) || !withControl.includes(command);
  return views.includes("script") && (!commands || namesIn(commands).some(mayRun));
}

/**
 * Returns the key of the message for a lesson that shows nothing, or "".
 * @param {Source} source
 * @param {string | null} src the attribute
 * @param {boolean} hasCommands the script that is shown has some
 * @param {PlaygroundAnswer | null} [answer] the engine's, for that script
 */
export function emptyReason(source, src, hasCommands, answer) {
  const views = source.views.filter((view) => view !== "none" && view !== "bytes");
  if (views.length === 0) return "empty.views";
  if (views.some((view) => view in SWEEPS)) return ""; // which needs no script
  if (hasCommands) {
    return views.join() === "batch" && answer?.ok && !answer.newest ? "empty.batch" : "";
  }
  if (src !== null && !source.script && !source.goal) return src ? "empty.file" : "empty.src";
  return canBegin(source, answer?.controls.states[0]) ? "" : "empty.script";
}

/**
 * Creates an author's playground, which says so if it is empty.
 * @type {(context: Context, call: Call) => Promise<Playground>}
 */
export async function embeddedPlayground(context, call) {
  const t = translator(context.lang);
  const fault = markupFault(context.host);
  const file = context.host.getAttribute("src");
  const source = await readSource(context, call);
  const preset = context.host.getAttribute("preset") ?? "";
  adoptExampleWork(addressOf(context.host, context.course), source, preset);
  return new Playground(context, source, ({ answer, script }) => {
    // Only the engine can tell a command from a comment.
    const hasCommands = answer?.ok ? answer.steps.length > 0 : script !== "";
    const key = fault || emptyReason(source, file, hasCommands, answer);
    return key && t(key, { file });
  });
}
