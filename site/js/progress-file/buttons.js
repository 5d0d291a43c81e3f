// The footer's buttons that save and load a progress file. The rest is loaded on demand.

import { button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { Lazy } from "../../ui/lazy.js";
import { find, whenLoaded } from "../dom.js";

/** @import { Page } from "../course.js" */
/** @import { ProgressFilePanel } from "./progress-file.js" */

const lazyPanel = new Lazy(() => import("./progress-file.js"));

/**
 * @param {HTMLElement} container in which a loaded file is shown
 * @param {Page} page
 * @param {() => void} onMerge
 */
export function progressFileButtons(container, page, onMerge) {
  const { t } = page;
  const onClose = () => find(document, "#load-progress").focus();
  /** @type {Promise<ProgressFilePanel> | undefined} */
  let panel;
  const loadPanel = () => {
    panel ??= whenLoaded(lazyPanel, t, (notice) => container.before(notice))
      .then((module) => new module.ProgressFilePanel(container, page, { onMerge, onClose }));
    return panel;
  };
  const onchange = async (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    const [file] = target.files ?? [];
    target.value = ""; // so that the same file can be chosen again
    if (file) await (await loadPanel()).open(file);
  };
  return [
    button(t("progress.save"), async () => (await loadPanel()).save()),
    button(t("progress.load"), () => find(document, "#progress-file").click(),
      { id: "load-progress" }),
    h("input", { id: "progress-file", type: "file", hidden: true, onchange }),
  ];
}
