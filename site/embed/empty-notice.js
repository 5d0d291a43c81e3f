// Says why an author's playground has nothing in it. It is a notice and no error, since the page's
// own script may yet fill the element or run it. The course's build rules all of this out.

import { h } from "../ui/dom.js";
import { ACTIONS, SWITCHES, WRITERS, commandsOf } from "../ui/playground/action-tables.js";
import { namesIn } from "../ui/playground/lesson.js";
import { Playground } from "../ui/playground/playground.js";
import { SWEEPS } from "../ui/sweeps/sweeps.js";

/** @import { ControlState } from "../runtime/internal.js" */
/** @import { Source } from "../ui/playground/source.js" */
/** @import { Call } from "../ui/types.js" */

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
  const ready = state ? [...state.ready, ...state.readyWithRecord, ...SWITCHES,
    ...state.brokers.flatMap((broker) => broker.ready)] : ACTIONS;
  if (controls.some((control) => control === "examples" || ready.includes(control))) return true;
  const usable = ready.flatMap(commandsOf);
  return views.includes("script")
    && (!commands || namesIn(commands).some((name) => usable.includes(name) || !WRITERS[name]));
}

/**
 * Returns the key of the message for a lesson that shows nothing, or "".
 * @param {Playground} playground
 * @param {Source} source
 * @param {string | null} src the attribute
 */
function emptyReason({ answer, script, actions }, source, src) {
  const views = source.views.filter((view) => view !== "none" && view !== "bytes");
  if (views.length === 0) return "empty.views";
  if (views.some((view) => view in SWEEPS)) return ""; // which needs no script
  // Only the engine can tell a command from a comment.
  if (answer?.ok ? answer.steps.length > 0 : script !== "") {
    return views.join() === "batch" && answer?.ok && !answer.newest ? "empty.batch" : "";
  }
  if (src !== null && !source.script && !source.goal) return src ? "empty.file" : "empty.src";
  return canBegin(source, actions.state) ? "" : "empty.script";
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
    const { source, t } = this;
    if (!source || !content) return content;
    const file = this.context.host.getAttribute("src");
    const key = this.markupFault || emptyReason(this, source, file);
    const notice = key && h("div", { class: "details" },
      h("div", { class: "alert", role: "alert" }, t(key, { file })));
    return h(content.tag, content.props, notice, content.children);
  }
}
