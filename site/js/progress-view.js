// Records and shows the reader's progress: check marks on verified sections and on the route,
// and the menu that saves, loads and clears it.

import { h } from "../ui/dom.js";
import { all, mount } from "./dom.js";
import { markIncidents } from "./on-call.js";
import { mountProgressMenu } from "./progress-file/menu-button.js";
import { enableRoute } from "./route.js";

/** @import { KlogDemoElement, KlogElement, KlogPlaygroundElement } from "../embed/element.mjs" */
/** @import { Page } from "./course.js" */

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

  for (const demo of /** @type {KlogDemoElement[]} */ (all("klog-demo"))) {
    demo.addEventListener("klog-result", ({ detail: { state, sections } }) => {
      if (state === "own") return;
      for (const id of demo.section ? [demo.section] : sections.map((section) => section.id)) {
        progress.prove(`${demo.demo}#${id}`, state === "same");
      }
    });
  }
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
  window.addEventListener("pageshow", update); // Back may restore the page as it was left
}
