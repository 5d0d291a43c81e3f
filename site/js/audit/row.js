// A problem's row: its verdict, its remedy, and the player for its finding.

import { CODE, button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/stage/marks.js";
import { findingView } from "./finding.js";
import { breakable } from "./settings.js";

/** @import { Row } from "./answer.js" */
/** @import { Audit } from "./state.js" */

/**
 * @param {Audit} audit
 * @param {Row} row
 */
function summaryOf({ t, controller }, { id, faults, verdict, finding }) {
  if (finding) return finding.story;
  if (faults === undefined) return t(`audit.about.${id}`);
  if (verdict) return t("audit.no-proof");
  return t(controller.isBusy ? "audit.searching" : "audit.unfinished");
}

/**
 * @param {Audit} audit
 * @param {Row} row
 */
function remedyView(audit, { id, remedy, advice }) {
  const { t } = audit;
  const props = { "aria-describedby": id, isSingle: true, disabled: audit.isStale };
  if (advice) return h("small", null, advice);
  if (!remedy) {
    return audit.wanted.includes(id) && audit.controller.isBusy
      ? h("small", null, t("audit.seeking"))
      : button(t("audit.seek"), () => audit.seekRemedy(id), { class: "tool", ...props });
  }
  const values = Object.fromEntries(remedy.set.map((pair) => pair.split("=")));
  return [
    h("div", null, h("small", null, t("audit.remedy")),
      remedy.set.map((pair) => h("code", CODE, breakable(pair))),
      h("small", null, t("audit.cost", remedy))),
    button(t("audit.try"), () => audit.change(values),
      { class: audit.open?.id === id && "primary", ...props }),
  ];
}

/**
 * @param {Audit} audit
 * @param {Row} row
 */
export function rowView(audit, row) {
  const [{ t, open }, { id, title, finding, interim, verdict = interim }] = [audit, row];
  const isOpen = !!finding && open?.id === id;
  return h("li", { class: isOpen ? "problem is-open" : "problem", "data-id": id, tabindex: -1 },
    h("div", { class: "summary" }, h("h3", { id }, title),
      verdict && h("p", { class: finding ? "verdict found" : "verdict" },
        icon(finding ? "error" : "search", 16), verdict),
      h("p", { class: "story" }, summaryOf(audit, row))),
    finding && button([icon(isOpen ? "down" : "play"), t(isOpen ? "audit.close" : "audit.watch")],
      () => audit.watch(isOpen ? "" : id),
      { class: "tool watch", "aria-expanded": isOpen, "aria-describedby": id }),
    isOpen && findingView(t, finding, open.plays),
    finding && h("div", { class: "remedy" }, remedyView(audit, row)));
}
