// Turns a guide's numbered list into buttons that drive the playground beside it.

import { button, toggle } from "../ui/controls.js";
import { h, render } from "../ui/dom.js";
import { Guide, guides } from "../ui/playground/guide.js";
import { icon } from "../ui/stage/marks.js";
import { all, find } from "./dom.js";

/** @import { KlogPlaygroundElement } from "../embed/element.mjs" */
/** @import { Status } from "../ui/playground/guide.js" */
/** @import { Page } from "./course.js" */

/**
 * @param {HTMLElement} list
 * @param {Page} page
 */
export function enableGuide(list, { t }) {
  /** @type {KlogPlaygroundElement} */
  const host = find(document, `#${list.dataset.player}`);
  const guide = new Guide(JSON.parse(host.dataset.guide ?? ""), update);
  const rows = all(".guide-step", list).map((placeholder) => {
    const container = document.createElement("div");
    const words = [...find(placeholder, ".guide-label").childNodes];
    placeholder.replaceWith(container);
    const mount = (/** @type {HTMLElement} */ element) => element.append(...words);
    return { container, label: h("span", { class: "guide-label", mount }) };
  });
  let downloaded = "";

  /** @param {Status} status */
  const words = (status) => ({
    done: [icon("ok", 14), t("guide.done")],
    loading: downloaded || t("guide.loading"),
    now: t("guide.now"),
    next: [t("guide.next"), icon("next", 14)],
    later: null,
  })[status];

  function update() {
    const states = guide.states();
    rows.forEach(({ container, label }, i) => {
      const { status = "later", isOn = false } = states[i] ?? {};
      const isCurrent = status !== "done" && status !== "later";
      const props = { "data-status": status, "aria-current": isCurrent && "step" };
      const press = () => guide.press(i);
      render(container, guide.plan.steps[i]?.switch
        ? h("div", { class: "guide-step is-switch", ...props }, toggle(label, isOn, press))
        : button([label, " ", h("span", { class: "guide-status" }, words(status))], press,
          { class: "guide-step", ...props }));
    });
  }

  host.addEventListener("klog-progress", ({ detail: { loaded, total } }) => {
    downloaded = total > 0 && loaded < total ? `${Math.floor(100 * loaded / total)}%` : "";
    update();
  });
  guides.set(host, guide);
  update();
}
