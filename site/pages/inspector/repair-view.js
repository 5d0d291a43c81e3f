// What can be done about a damaged segment: a truncated copy, or the commands for a salvage.

import { CODE, button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { download } from "../../ui/base/export.js";

/** @import { Child } from "../../ui/base/dom.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { Segment } from "./report.js" */

/** @type {(t: Translate, file: File, repair: NonNullable<Segment["repair"]>) => Child} */
export function repairView(t, file, repair) {
  /** @type {(sentence: string, ...rest: Child[]) => Child} */
  const view = (sentence, ...rest) =>
    h("div", { class: "repair" }, h("p", null, h("code", CODE, file.name), " ", sentence), rest);
  if ("refused" in repair) return view(t("inspect.refused", repair));
  if ("intactBatches" in repair) {
    return view(t("inspect.keeps-intact", repair),
      h("p", null, t("inspect.salvage")), h("pre", CODE, repair.salvage),
      h("p", null, t("inspect.force")), h("pre", CODE, repair.force));
  }
  if (repair.droppedBytes === 0) return view(t("inspect.no-repair"));
  const hole = repair.laterSegments > 0 ? ` ${t("inspect.hole")}` : "";
  const save = () => download(file.name, file.slice(0, repair.repairedSize));
  return view(t("inspect.repair", repair) + hole,
    button(t("inspect.download"), save, { class: "primary" }));
}
