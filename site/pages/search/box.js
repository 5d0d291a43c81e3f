// The search box in the header. It is all that a page loads until a reader uses it.

import { setup } from "../../embed/load/session.js";
import { render } from "../../ui/base/dom.js";
import { errorText } from "../../ui/base/error-text.js";
import { languageOf, translator } from "../../ui/base/i18n.js";
import { suggestsUpdate, withReload } from "../../ui/base/reload.js";
import { find } from "../dom.js";
import { loadCourseScript } from "../course-script.js";

/**
 * @param {HTMLElement} box
 * @param {URL} root of the site
 * @param {typeof import("./results.js").startSearch} [startSearch] if it need not be loaded
 */
export function enableSearch(box, root, startSearch) {
  const input = find(box, "input");
  const status = find(box, "[role=status]");
  const { script = "", loading = "", failed = "" } = box.dataset;
  let isStarted = false;
  const open = async () => {
    box.classList.add("is-open");
    if (isStarted) return;
    isStarted = true;
    status.textContent = loading;
    try {
      const options = { integrity: "", nonce: "", stallMs: setup.stallMs };
      const start = startSearch ?? await loadCourseScript(new URL(script, root).href, options);
      await start(box);
    } catch (error) {
      reportError(error);
      const t = translator(languageOf(box));
      render(status, suggestsUpdate(error) ? withReload(t, error, errorText(t, error)) : failed);
      isStarted = false; // the next key tries again
    }
  };
  const close = () => box.classList.remove("is-open");
  const closeFromOutside = (/** @type {Event} */ event) => {
    if (!event.composedPath().includes(box)) close();
  };
  // Not on focus: whoever tabs through the header would have to pass the suggestions too.
  for (const type of ["input", "click"]) input.addEventListener(type, open);
  document.addEventListener("pointerdown", closeFromOutside);
  document.addEventListener("focusin", closeFromOutside);
  box.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("a, button")) close();
  });
  box.addEventListener("keydown", (event) => {
    if (event.key === "ArrowDown" || event.key === "Enter") void open();
    if (event.key !== "Escape" || !box.classList.contains("is-open")) return;
    event.preventDefault(); // which would clear the query
    input.focus();
    close();
  });
  box.hidden = false;
}
