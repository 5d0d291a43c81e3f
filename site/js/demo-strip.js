// The line under a chapter's title: it runs the whole demo that is further down the page, and
// repeats that element's verdict.

import { h, render } from "../ui/dom.js";
import { find } from "./dom.js";

/** @import { KlogDemoElement } from "../embed/element.mjs" */
/** @import { Child } from "../ui/dom.js" */
/** @import { Page } from "./course.js" */

/**
 * @param {HTMLElement} strip
 * @param {Page} page
 */
export function enableDemoStrip(strip, { t, downloadHint, progress }) {
  /** @type {KlogDemoElement} */
  const demo = find(document, `klog-demo[demo="${strip.dataset.demo}"]:not([section])`);
  const status = find(strip, "[role=status]");
  const button = find(strip, "button");
  const link = find(strip, "a");
  const title = status.textContent;

  /** @type {(state: string, words: Child) => void} */
  function show(state, words) {
    strip.dataset.state = state;
    render(status, words);
  }
  const clear = () => show("idle", downloadHint() || title);

  demo.addEventListener("klog-result", ({ detail: { state, bytes } }) => {
    const details = state === "same" && ` ${t("demo.strip.bytes", { bytes: bytes.length })}`;
    show(state, [h("b", null, t(`demo.strip.${state}`)), details]);
  });
  demo.addEventListener("klog-progress", ({ detail: { loaded, total } }) => {
    if (strip.dataset.state !== "running" || !total) return;
    const percent = Math.floor(100 * Math.min(loaded / total, 1));
    show("running", t("run.progress", { percent }));
  });
  button.addEventListener("click", async () => {
    show("running", t("run.running"));
    const result = await demo.run();
    if (!result) show("failed", t(demo.state === "stopped" ? "run.stopped" : "run.failed"));
  });
  // On a phone, the output is a screen below the heading to which the link leads.
  const showOutput = () => requestAnimationFrame(() => {
    const output = demo.shadowRoot?.querySelector("[part=output]");
    if (!(output instanceof HTMLElement)) return;
    output.scrollIntoView({ block: "end" });
    output.focus({ preventScroll: true });
  });
  link.addEventListener("click", () => {
    if (link.hash === location.hash) setTimeout(showOutput, 0);
    else window.addEventListener("hashchange", showOutput, { once: true });
  });
  document.addEventListener("klog-ready", () => strip.dataset.state === "idle" && clear());
  button.disabled = false;
  progress.onClear(clear);
  clear();
}
