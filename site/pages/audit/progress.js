// What the search is doing, with the button that stops or continues it.

import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { Report } from "./answer.js" */
/** @import { Audit } from "./state.js" */

/**
 * @param {Translate} t
 * @param {NonNullable<Report["progress"]>} progress
 */
function barView(t, { faults, done, total, isRemedy }) {
  const searching = faults > 1 ? "audit.progress.more" : "audit.progress.one";
  return h("label", null, t(isRemedy ? "audit.testing" : searching, { faults }),
    h("progress", { max: Math.max(total, 1), value: done, "data-faults": faults }));
}

/** @param {Audit} audit */
export function progressView(audit) {
  const { t, report, isStale, controller, controller: { state, status, isBusy } } = audit;
  if (isBusy) {
    const progress = state === "running" && !isStale && report?.progress;
    return h("div", { class: "working" }, progress ? barView(t, progress) : h("p", null, status),
      button(t("run.stop"), () => controller.stop(), { class: "tool", isSingle: true }));
  }
  if (state !== "stopped" && state !== "failed") return null;
  const isStopped = state === "stopped";
  const hasHeadline = !isStale && Boolean(report?.headline); // or else the heading says "stopped"
  return h("div", { class: "working" },
    h("p", null, isStopped && hasHeadline && t("audit.stopped")),
    button(t(isStopped ? "audit.continue" : "audit.retry"), () => audit.check(),
      { isSingle: true }));
}
