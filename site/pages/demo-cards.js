// The front page's three demos: one button runs the element in each card, which gives the verdict.

import { statusLine } from "../ui/base/controls.js";
import { render } from "../ui/base/dom.js";
import { errorText } from "../ui/base/error-text.js";
import { withReload } from "../ui/base/reload.js";
import { all, find } from "./dom.js";

/** @import { KlogDemoElement } from "../embed/element.mjs" */
/** @import { Child } from "../ui/base/dom.js" */
/** @import { State } from "../ui/types.js" */
/** @import { Page } from "./course.js" */

/**
 * @param {HTMLElement} section
 * @param {Page} page
 */
export function enableDemoCards(section, { t, downloadHint, progress }) {
  const button = find(section, "button");
  const cards = all(".demo-card", section).map((card) => ({
    demo: /** @type {KlogDemoElement} */ (find(card, "klog-demo")),
    verdict: /** @type {HTMLElement} */ (find(card, ".status")),
  }));
  let isRunning = false;
  /** @type {Child} */
  let alert = "";

  /** @type {(state: State, status?: string) => void} */
  function report(state, status = "") {
    button.setAttribute("aria-disabled", isRunning);
    render(find(section, ".demos-status"), statusLine({ state, status, alert }, downloadHint()));
  }

  function clear() {
    alert = "";
    for (const { verdict } of cards) verdict.textContent = "";
    report("idle");
  }

  /** @param {typeof cards[number]} card */
  async function run({ demo, verdict }) {
    const result = await demo.run();
    const state = result?.state ?? "failed";
    verdict.dataset.state = state;
    verdict.textContent = t(`demo-cards.verdict.${state}`);
    return state;
  }

  async function runAll() {
    if (isRunning) return;
    isRunning = true;
    clear();
    report("running", t("run.running"));
    const states = await Promise.all(cards.map(run));
    isRunning = false;
    const same = states.filter((state) => state === "same").length;
    const worst = states.find((state) => state !== "same") ?? "same";
    if (worst === "failed") report(worst, t("run.failed"));
    else report(worst, t("demo-cards.result", { same, all: cards.length }));
  }

  for (const { demo } of cards) {
    demo.addEventListener("klog-error", ({ detail: error }) => {
      alert = withReload(t, error, errorText(t, error));
    });
    demo.addEventListener("klog-progress", ({ detail: { loaded, total } }) => {
      if (!isRunning || !total) return;
      const percent = Math.floor(100 * Math.min(loaded / total, 1));
      report("loading", t("run.progress", { percent }));
    });
  }
  button.addEventListener("click", runAll);
  button.disabled = false;
  progress.onClear(clear);
  clear();
}
