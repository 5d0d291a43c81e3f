// The line under a chapter's title. Its Run opens a card with the whole demo: in the place of the
// story's picture, or on a phone in the place of the line.

import { button } from "../../ui/base/controls.js";
import { render } from "../../ui/base/dom.js";
import { find } from "../dom.js";

/** @import { KlogDemoElement } from "../../embed/element.mjs" */
/** @import { Page } from "../course.js" */

/** The states that the line reports. The card has the progress, the size and any error. */
const VERDICTS = ["same", "differs", "own", "failed"];

/**
 * @param {HTMLElement} strip
 * @param {Page} page
 */
export function enableDemoStrip(strip, { t, downloadHint }) {
  const name = strip.dataset.demo ?? "";
  const part = /** @type {HTMLElement} */ (strip.closest(".part"));
  const place = find(part, ".chapter-demo");
  const status = find(strip, "span");
  const toggle = find(strip, "button");
  const title = status.textContent;
  /** @type {KlogDemoElement | null} */
  let demo = null;

  function showState() {
    const state = demo?.state ?? "idle";
    strip.dataset.state = state;
    render(status, VERDICTS.includes(state) ? t(`demo.strip.${state}`, { demo: name })
      : place.hidden && downloadHint() || title);
  }

  /** @param {boolean} isOpen */
  function setOpen(isOpen) {
    place.hidden = !isOpen;
    part.classList.toggle("shows-demo", isOpen);
    toggle.className = isOpen ? "tool" : "runs";
    toggle.textContent = t(isOpen ? "demo.strip.hide" : "run.run");
    showState();
  }

  function hide() {
    setOpen(false);
    toggle.focus();
  }

  function createDemo() {
    const original = find(document, `klog-demo[demo="${name}"]:not([section])`);
    const copy = /** @type {KlogDemoElement} */ (original.cloneNode(false));
    const hideProps = { slot: "hide", class: "tool", isSingle: true };
    render(copy, button(t("demo.strip.hide"), hide, hideProps));
    place.append(copy);
    // An element has no event for the loss of its verdict.
    new MutationObserver(showState).observe(/** @type {ShadowRoot} */ (copy.shadowRoot),
      { subtree: true, attributeFilter: ["data-state"] });
    return copy;
  }

  function run() {
    setOpen(true);
    demo ??= createDemo();
    void demo.run();
    const isReplaced = strip.offsetWidth === 0;
    /** @type {HTMLElement | null | undefined} */
    const cardRun = demo.shadowRoot?.querySelector("[part=run]");
    if (isReplaced) cardRun?.focus({ preventScroll: true });
  }

  toggle.addEventListener("click", (/** @type {MouseEvent} */ { detail: clicks }) => {
    if (place.hidden) run();
    else if (clicks < 2) hide(); // a double-click on Run must not press Hide
  });
  // A step brings the story's picture back. On a phone, the card does not cover it.
  for (const type of ["click", "input"]) {
    part.querySelector("ol.guide")?.addEventListener(type, () => {
      if (strip.offsetWidth > 0) setOpen(false);
    }, true);
  }
  document.addEventListener("klog-ready", showState);
  toggle.disabled = false;
  showState();
}
