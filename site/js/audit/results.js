// The answer: a headline, the search's progress, and a row for each problem.

import { CODE, button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/stage/marks.js";
import { find } from "../dom.js";
import { rowView } from "./row.js";
import { generalWarnings, warningView } from "./warnings.js";

/** @import { Audit } from "./state.js" */

/** @param {Audit} audit */
const isEmpty = ({ text, steps }) => text.trim() === "" && steps.length === 0;

/** @param {Audit} audit */
function headlineOf(audit) {
  const { t, report, error, isStale, controller: { state } } = audit;
  if (state === "failed" || error && !isStale) return t("audit.error");
  if (isEmpty(audit)) return t("audit.idle");
  const pending = t(state === "stopped" ? "audit.stopped" : "audit.checking");
  if (!report || isStale) return pending;
  if (report.refused) return t("audit.refused");
  return report.isRecognised ? report.headline || pending : t("audit.unrecognised");
}

/**
 * On a phone the results are far below the text.
 * @param {Audit} audit
 * @param {ShadowRoot} root
 */
export function jumpView(audit, root) {
  return !isEmpty(audit) && button([h("span", null, headlineOf(audit),
    h("small", null, audit.t("audit.jump"))), icon("down")], () => {
    find(root, ".verdicts").scrollIntoView();
    find(root, ".verdicts").focus({ preventScroll: true });
  }, { class: "jump" });
}

/** @param {Audit} audit */
function progressView(audit) {
  const { t, controller, controller: { state, status, isBusy } } = audit;
  const progress = state === "running" && audit.report?.progress;
  if (!isBusy) {
    return (state === "stopped" || state === "failed") && h("div", { class: "working" }, null,
      button(t(state === "failed" ? "audit.retry" : "audit.continue"), () => audit.check(),
        { isSingle: true }));
  }
  return h("div", { class: "working" },
    progress && progress.faults > 0
      ? h("label", null, t(progress.isRemedy ? "audit.testing" : "audit.progress", progress),
        h("progress", { max: progress.total, value: progress.done }))
      : h("small", null, status),
    button(t("run.stop"), () => controller.stop(), { isSingle: true }));
}

/**
 * What the verdicts depend on besides the text.
 * @param {Audit} audit
 * @param {ShadowRoot} root
 */
function conditionsView(audit, root) {
  const { t, report } = audit;
  const changes = Object.entries(audit.changes).map((pair) => pair.join("="));
  const unknown = report?.settings.filter(({ source }) => source === "unknown") ?? [];
  const warnings = report ? generalWarnings(report) : [];
  const fieldLink = (/** @type {string} */ name, label = name) =>
    button(label, () => root.getElementById(name)?.focus(), { class: "link" });
  return [
    warnings.length > 0 && h("div", { class: "condition warnings" },
      warnings.map((warning) => warningView(t, root, warning))),
    Object.entries(report?.choices ?? {}).map(([name, { chosen }]) =>
      h("div", { class: "condition" }, h("p", null, t(`audit.name.${name}`), ": ",
        fieldLink(name, chosen.join(", ") || t("audit.choose"))))),
    changes.length > 0 && h("div", { class: "condition overrides" },
      h("p", null, t("audit.changes"), " ", h("code", CODE, changes.join(", "))),
      button([icon("undo"), t("play.undo")], () => audit.undo(), { class: "tool" })),
    unknown.length > 0 && !report?.refused && h("div", { class: "condition" },
      h("p", { class: "caution" }, icon("error", 14), h("span", null, t("audit.unknown"),
        unknown.map(({ name }) => [" ", fieldLink(name)])))),
  ];
}

/**
 * @param {Audit} audit
 * @param {ShadowRoot} root
 * @param {string} hint warns of the engine's download
 */
export function resultsView(audit, root, hint) {
  const { t, report, isStale, controller } = audit;
  const alert = controller.alert || !isStale && (audit.error || report?.refused);
  return h("section", { class: "card verdicts", tabindex: -1, "aria-labelledby": "answer",
    "data-state": isStale ? "stale" : controller.state },
  h("div", { class: "bar" }, h("h2", { id: "answer", "aria-live": "polite" }, headlineOf(audit)),
    progressView(audit), hint && h("small", null, hint),
    report?.isRecognised === false && !isStale && !isEmpty(audit)
      && button(t("audit.defaults"), () => audit.checkDefaults())),
  h("div", { class: "alert", role: "alert", hidden: !alert }, alert),
  conditionsView(audit, root),
  h("ol", { hidden: !report }, report?.rows.map((row) => rowView(audit, row))));
}
