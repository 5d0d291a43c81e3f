// The buttons under an exercise in embed.html, which save the reader's work to a file and load it.
// Safari forgets what a frame from another site has stored.

import { button } from "../../ui/base/controls.js";
import { h, render } from "../../ui/base/dom.js";
import { download } from "../../ui/base/export.js";
import { languageOf, shorten, translator } from "../../ui/base/i18n.js";
import { pagePath } from "../../ui/saved/address.js";
import { MAX_FILE_MB, formatFile, readFile } from "../../ui/saved/file.js";
import { isOfFrame, mergeFrameWork, readFrameWork } from "../../ui/saved/frame-work.js";
import { fileNameOf } from "../../ui/saved/learner.js";

/** Where the frames of this embed.html save. */
export const FRAME_PATH = pagePath(location.pathname);

export const hasSavedWork = () => Object.keys(readFrameWork(FRAME_PATH).elements).length > 0;

function save() {
  const work = readFrameWork(FRAME_PATH);
  download(fileNameOf(""), formatFile({ work, savedAt: new Date() }));
}

/**
 * Merges a file into the work in this browser, which loses nothing.
 * @param {File} chosen
 * @returns {Promise<string>} the name of the problem; "" if there is none
 */
async function merge(chosen) {
  const file = await readFile(chosen);
  if ("problem" in file) return file.problem;
  if (!Object.keys(file.work.elements).some(isOfFrame)) return "not-framed";
  return mergeFrameWork(FRAME_PATH, file.work) ? "" : "storage";
}

/**
 * @param {ShadowRoot} footer
 * @param {() => void} onLoad called when a file has been merged
 * @param {{ alert?: string, status?: string }} [outcome] of the last load
 */
export function showFileButtons(footer, onLoad, { alert = "", status = "" } = {}) {
  const t = translator(languageOf(footer.host));
  const onchange = async (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    const [file] = target.files ?? [];
    target.value = ""; // so that the same file can be chosen again
    if (!file) return;
    const problem = await merge(file);
    if (!problem) onLoad();
    const words = { name: shorten(file.name), mb: MAX_FILE_MB };
    showFileButtons(footer, onLoad, problem
      ? { alert: t(`progress.file.error.${problem}`, words) }
      : { status: t("progress.file.loaded", words) });
  };
  render(footer, h("div", { class: "ui" },
    h("p", { class: "row" },
      button(t("progress.save"), save),
      button(t("progress.load"), () => footer.querySelector("input")?.click()),
      h("input", { type: "file", hidden: true, onchange })),
    h("p", { class: "note", role: "status" }, status),
    h("p", { class: "alert", role: "alert", hidden: !alert }, alert)));
}
