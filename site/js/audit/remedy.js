// The remedy: the lines to change as a diff, their cost, and the buttons to try and to copy them.

import { CODE, button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { find } from "../dom.js";

/** @import { Child } from "../../ui/dom.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { Remedy } from "./answer.js" */

/**
 * @param {Translate} t
 * @param {Remedy["edits"]} edits
 */
function diffView(t, edits) {
  /** @type {(tag: string, label: string, line: string) => Child} */
  const lineView = (tag, label, line) =>
    h(tag, null, h("span", { role: "img", "aria-label": label }), h("code", CODE, line));
  // A lone edit that replaces lines shows by itself where it belongs.
  return h("div", { class: "diff" }, edits.map(({ place, remove, add }) => [
    (edits.length > 1 || remove.length === 0) && h("small", null, place),
    remove.map((line) => lineView("del", t("audit.remove"), line)),
    add.map((line) => lineView("ins", t("audit.add"), line)),
  ]));
}

/**
 * @param {Translate} t
 * @param {Remedy} remedy
 * @param {Child} tryButton
 */
export function remedyView(t, { title, edits, cost, note }, tryButton) {
  const added = edits.map(({ add }) => add.join("\n")).join("\n\n");
  const copy = async (/** @type {any} */ { target }) => {
    const box = target.closest(".remedy");
    const isCopied = await navigator.clipboard?.writeText(added).then(() => true, () => false);
    // The style sheet lets only the added lines be selected.
    if (!isCopied) document.getSelection()?.selectAllChildren(find(box, ".diff"));
    find(box, "[role=status]").textContent = t(isCopied ? "copy.done" : "copy.manual");
  };
  return h("div", { key: added, class: "remedy", role: "group", "aria-labelledby": "remedy" },
    h("h4", { id: "remedy" }, title),
    diffView(t, edits),
    h("div", { class: "terms" },
      cost && h("p", null, h("b", null, t("audit.cost")), " ", cost),
      h("div", { class: "row" }, tryButton,
        button(t("copy.button"), () => {}, { class: "tool", onclick: copy }),
        h("small", { role: "status", mount() {} }))), // a redraw must not erase it
    note && h("small", null, note));
}
