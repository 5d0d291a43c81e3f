// The footer's button "Your progress", and the warnings that show while its menu is closed too.
// The menu is loaded on demand.

import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { Lazy } from "../../ui/base/lazy.js";
import { find, mount } from "../dom.js";

/** @import { Page } from "../course.js" */
/** @import { ProgressMenu } from "./menu.js" */

const lazyMenu = new Lazy(() => import("./menu.js"));

/**
 * Adds the button, and returns the function that draws it.
 * @param {HTMLElement} footer
 * @param {Page} page
 * @param {() => void} onMerge
 */
export function mountProgressMenu(footer, page, onMerge) {
  const { t, progress } = page;
  let isOpen = false;
  /** @type {ProgressMenu | null} */
  let menu = null;
  const toggle = () => {
    isOpen = !isOpen;
    menu = null;
    update();
    find(footer, "#progress-menu").focus();
  };
  const onkeydown = (/** @type {KeyboardEvent} */ { key }) => void (key === "Escape" && isOpen
    && toggle());
  const insert = (/** @type {HTMLElement} */ container) => {
    container.classList.add("progress-files");
    container.addEventListener("keydown", onkeydown);
    footer.append(container);
  };
  /** @type {() => void} */
  const update = mount(insert, () => [
    button(t("progress.menu"), toggle, { "id": "progress-menu", "aria-expanded": isOpen }),
    !progress.isStored && h("p", { class: "alert" }, t("progress.not-stored")),
    window.parent !== window && h("p", null, t("progress.framed")),
    isOpen && lazyMenu.view(t, update, (module) => {
      menu ??= new module.ProgressMenu(footer, page, { update, onMerge });
      return menu.view();
    }),
  ]);
  return update;
}
