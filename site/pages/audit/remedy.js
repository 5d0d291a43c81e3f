// The remedy: the changes as a diff or in words, their cost, and buttons to try and copy them.

import { CODE, button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { find } from "../dom.js";

/** @import { Child } from "../../ui/base/dom.js" */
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
  return h("div", { class: "diff", translate: "no" }, edits.map((edit) => [
    edit.place && h("small", null, edit.place),
    edit.remove && lineView("del", t("audit.remove"), edit.remove),
    edit.add && lineView("ins", t("audit.add"), edit.add),
    edit.instruction && h("p", null, edit.instruction),
  ]));
}

/**
 * @param {Translate} t
 * @param {Remedy} remedy
 * @param {Child} tryButton
 */
export function remedyView(t, { title, edits, cost, note }, tryButton) {
  const added = edits.map(({ add }) => add).join("\n");
  const isAllCode = edits.every(({ add }) => add); // a copy of some steps would pass for the whole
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
        isAllCode && button(t("copy.button"), () => {}, { class: "tool", onclick: copy }),
        h("small", { role: "status", mount() {} }))), // a redraw must not erase it
    note && h("small", null, note));
}
