// Records and shows the reader's progress: check marks on verified sections and on the route,
// and the menu that saves, loads and clears it.

import { h } from "../../ui/base/dom.js";
import { onLoadElsewhere } from "../../ui/saved/loads.js";
import { all, mount } from "../dom.js";
import { markIncidents } from "./on-call.js";
import { mountProgressMenu } from "./menu-button.js";
import { enableRoute } from "./route.js";

/**
 * @import { KlogDemoElement, KlogElement, KlogPlaygroundElement } from "../../embed/element.mjs"
 */
/** @import { Page } from "../course.js" */

/**
 * Records which sections of a demo's last run were identical.
 * @param {KlogDemoElement} element
 * @param {Page["progress"]} progress
 */
function proveSections({ demo, section, result }, progress) {
  if (!result || result.state === "own") return;
  for (const id of section ? [section] : result.sections.map((each) => each.id)) {
    progress.prove(`${demo}#${id}`, result.state === "same");
  }
}

/**
 * @param {HTMLElement} footer
 * @param {Page} page
 */
export function showProgress(footer, page) {
  const { t, progress, name } = page;
  const marks = all("[data-sections]").map((item) => mount(
    (mark) => (item.querySelector("a") ?? item).append(mark),
    () => item.dataset.sections?.split(" ").every((id) => progress.hasProved(id))
      && h("small", { class: "verified" }, `✓ ${t("progress.verified")}`)));
  const drawMenu = mountProgressMenu(footer, page, () => update());
  const drawRoute = enableRoute(t);
  const update = () => {
    for (const draw of [...marks, drawMenu]) draw();
    drawRoute(progress.solved);
    markIncidents(t, progress.solved);
  };
  progress.onChange(update);
  update();

  // A chapter adds a demo when the reader asks for it.
  document.addEventListener("klog-result", ({ target }) => {
    const element = /** @type {KlogDemoElement} */ (target);
    if (element.localName === "klog-demo") proveSections(element, progress);
  });
  for (const golden of /** @type {KlogPlaygroundElement[]} */ (all("[data-scenario]"))) {
    golden.addEventListener("klog-result", ({ detail: { state, script } }) => {
      const isWhatIf = golden.dataset.whatIfs && script !== golden.getAttribute("script");
      // Any difference takes the mark away, and only the scenario itself earns it.
      if (state !== "differs" && (state !== "same" || isWhatIf)) return;
      progress.prove(`scenario#${golden.dataset.scenario}`, state === "same");
    });
  }
  for (const player of /** @type {KlogPlaygroundElement[]} */ (all("klog-playground"))) {
    player.addEventListener("klog-result", ({ detail: { state } }) => {
      if (state === "solved") progress.keepSolved(name);
    });
  }
  progress.onClear(() => {
    for (const element of /** @type {KlogElement[]} */ (all("klog-demo, klog-playground"))) {
      element.reset();
    }
  });
  window.addEventListener("storage", (event) => progress.hear(event));
  onLoadElsewhere(page.root.pathname + name, () => location.reload());
  window.addEventListener("pageshow", update); // Back may restore the page as it was left
}
