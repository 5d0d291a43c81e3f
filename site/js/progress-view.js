// Records and shows the reader's progress: check marks on verified sections and on the route,
// and the buttons that save, load and clear it.

import { button } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { all, mount } from "./dom.js";
import { markIncidents } from "./on-call.js";
import { progressFileButtons } from "./progress-file/buttons.js";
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
  let status = "";
  const clear = () => {
    status = t("progress.cleared");
    progress.clear();
  };
  const loadedFile = document.createElement("div");
  loadedFile.className = "task";
  const fileButtons = progressFileButtons(loadedFile, page, () => update());
  const files = footer.appendChild(document.createElement("div"));
  files.className = "progress-files";
  const form = mount((container) => files.append(container, loadedFile), () => [
    window.parent !== window && h("p", null, t("progress.framed")),
    h("p", null, t(progress.isStored ? "progress.stored" : "progress.not-stored")),
    h("p", { class: "row" }, fileButtons),
  ]);
  const clearForm = mount((container) => footer.append(container), () =>
    h("p", null, button(t("progress.clear"), clear), " ", h("span", { role: "status" }, status)));
  const drawRoute = enableRoute(t);
  const update = () => {
    for (const draw of [...marks, form, clearForm]) draw();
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
    golden.addEventListener("klog-result", ({ detail: { state } }) => {
      if (state !== "same" && state !== "differs") return; // another script says nothing about it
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
