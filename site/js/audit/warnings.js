// A warning stands under its setting. Those without one qualify the verdicts, and stand with them.

import { button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/stage/marks.js";
import { goToLine } from "./paste.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { Report, Warning } from "./answer.js" */

/** @type {(t: Translate, root: ShadowRoot, line: number) => ReturnType<typeof button>} */
export const lineLink = (t, root, line) =>
  button(t("audit.line", { line }), () => goToLine(root, line), { class: "link" });

/** @param {Report} report */
export const generalWarnings = ({ warnings, settings, choices }) => warnings.filter(({ setting }) =>
  !choices[setting ?? ""] && !settings.some(({ name }) => name === setting));

/**
 * @param {Translate} t
 * @param {ShadowRoot} root
 * @param {Warning} warning
 * @param {number} [shownLine] which needs no link
 */
export function warningView(t, root, { message, setting, line }, shownLine) {
  const isRemark = !setting && !line;
  return h("p", { class: isRemark ? "remark" : "caution" }, !isRemark && icon("error", 14),
    h("span", null, !!line && line !== shownLine && [lineLink(t, root, line), " "], message));
}
