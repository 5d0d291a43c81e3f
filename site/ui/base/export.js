// Ways to take work out of the page: the clipboard and downloads.

import { CODE, button } from "./controls.js";
import { h } from "./dom.js";

/** @import { Translate } from "../types.js" */

/**
 * Saves data as a file.
 * @param {string} name
 * @param {BlobPart} data
 */
export function download(name, data) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/**
 * Shows text with a Copy button. Where the clipboard is unavailable, it selects the text instead.
 * @param {Translate} t
 * @param {string} label
 * @param {string} text
 */
export function copyBox(t, label, text, rows = 4) {
  const onclick = async (/** @type {any} */ { target }) => {
    const box = target.closest(".copy");
    box.querySelector("textarea").select();
    const isCopied = await navigator.clipboard?.writeText(text).then(() => true, () => false);
    box.querySelector("[role=status]").textContent = t(isCopied ? "copy.done" : "copy.manual");
  };
  return h("div", { class: "copy", key: text },
    h("label", null, label, h("textarea", { readonly: true, rows, value: text, ...CODE })),
    button(t("copy.button"), () => {}, { onclick, "aria-label": `${t("copy.button")}: ${label}` }),
    h("span", { role: "status" }));
}
