// The bar that sticks to the window's foot: the button that tests the reader's changes, their
// count, and a line that says whether the goals and charts know of them yet.

import { button, statusLine, stopButton } from "../base/controls.js";
import { h } from "../base/dom.js";
import { overLimitText } from "./choice-text.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Parts } from "./layout.js" */

/** @typedef {Pick<Parts, "t" | "context" | "attempt" | "session">} Uses */
/**
 * @typedef {object} Options
 * @property {boolean} isWaiting the reader has asked for a replay
 * @property {boolean} lacksChange the reader has asked for one without changing anything
 * @property {Child} warning
 * @property {() => void} test
 * @property {() => void} showChanges
 */

/** @type {(parts: Uses, options: Options) => Child} */
export function testBarView(parts, options) {
  const { t, attempt, context, session: { percent, isReplaying } } = parts;
  const { controller } = context;
  const hasProgress = options.isWaiting || percent !== null;
  // The original run starts by itself, so a press meanwhile must wait for its turn.
  const isDisabled = options.isWaiting || isReplaying;
  const putBack = () => {
    attempt.putAllBack();
    context.update();
  };
  const names = attempt.changesMadeBy(attempt.displaced).map(({ change }) => change.label.text);
  return h("div", { class: attempt.isOverLimit ? "test-bar task is-over-limit" : "test-bar task" },
    hasProgress && h("progress",
      { "max": 100, "value": percent ?? 0, "aria-label": t("incident.progress") }),
    options.warning,
    h("p", { "class": "changes-note", "aria-live": "polite", "tabindex": -1 },
      names.length > 0 && `${t("incident.displaced", { names: names.join(", ") })} `,
      attempt.isOverLimit && overLimitText(t, attempt)),
    h("div", { class: "feedback" },
      statusView(parts, options),
      stopButton(controller, hasProgress && controller.isBusy)),
    h("div", { class: "test-buttons" },
      button(t("incident.test"), options.test,
        { class: "primary", part: "run", disabled: isDisabled }),
      button(countText(parts), options.showChanges,
        { "class": "tool changes-count", "aria-live": "polite" }),
      button(t("incident.put-back"), putBack,
        { class: "tool", disabled: attempt.chosen.length === 0 })));
}

/** @type {(parts: Uses) => string} */
function countText({ t, attempt: { chosen: { length: count }, maxChanges: max } }) {
  if (max === Infinity) return t("incident.count", { count });
  return t(count > 0 ? "incident.limit.used" : "incident.limit", { count, max });
}

/** @type {(parts: Uses, options: Options) => Child} */
function statusView({ t, attempt, session, context }, { isWaiting, lacksChange }) {
  const { controller, controller: { state, alert } } = context;
  // Nobody waits for an engine that loads behind the recorded run. Without that run, the empty
  // picture shows the progress.
  const isAwaited = isWaiting || state === "running" || attempt.fixToResume;
  const showsProgress = controller.isBusy && session.original && isAwaited;
  if (showsProgress || state === "failed") return statusLine(controller);
  const { timing } = session;
  const status = lacksChange ? t("incident.unchanged") : timing && t(`incident.shown.${timing}`);
  if (status) return statusLine({ state: "own", status, alert });
  return statusLine({ state: "idle", status: "", alert }, context.hint() || t("incident.question"));
}
