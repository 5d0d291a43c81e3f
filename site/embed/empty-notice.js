// Says why an author's playground has nothing in it. It is a notice and no error, since the page's
// own script may yet fill the element or run it. The course's build rules all of this out.

import { h } from "../ui/dom.js";
import { ACTIONS } from "../ui/playground/action-tables.js";
import { Playground } from "../ui/playground/playground.js";

/** @import { Source } from "../ui/playground/source.js" */
/** @import { Call } from "../ui/types.js" */

const PARTS = "[slot=step][data-run], :is(pre, script):is([slot=setup], [slot=goal])";
/** The views that have nothing of their own, and those that only show the script's run. */
const BLANK = ["none", "bytes"];
const PASSIVE = [...BLANK, "picture", "log", "transcript", "expected", "batch"];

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
 * Returns the key of the message for a lesson that shows nothing, or "". An empty script that the
 * reader can add to is free play.
 * @param {Pick<Source, "script" | "goal" | "controls" | "views">} source
 * @param {string | null} src the attribute
 * @param {boolean} hasCommands the script that is shown has some
 */
export function emptyReason({ script, goal, controls, views }, src, hasCommands) {
  if (views.every((view) => BLANK.includes(view))) return "empty.views";
  if (hasCommands) return "";
  if (src !== null && !script && !goal) return src ? "empty.file" : "empty.src";
  const canAdd = controls.some((control) => control === "examples" || ACTIONS.includes(control));
  return !canAdd && views.every((view) => PASSIVE.includes(view)) ? "empty.script" : "";
}

export class EmbeddedPlayground extends Playground {
  markupFault = "";

  /**
   * @override
   * @param {Call} call
   */
  load(call) {
    if (!this.source) this.markupFault = markupFault(this.context.host);
    return super.load(call);
  }

  /** @override */
  render() {
    const content = super.render();
    const { source, answer, script, t } = this;
    if (!source || !content) return content;
    const file = this.context.host.getAttribute("src");
    // Only the engine can tell a command from a comment.
    const hasCommands = answer?.ok ? answer.steps.length > 0 : script !== "";
    const key = this.markupFault || emptyReason(source, file, hasCommands);
    const notice = key && h("div", { class: "details" },
      h("div", { class: "alert", role: "alert" }, t(key, { file })));
    return h(content.tag, content.props, notice, content.children);
  }
}
