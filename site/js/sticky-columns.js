// Of the prose and the exhibits beside it, the shorter column sticks while the longer one scrolls.
// CSS does that, but only a script can tell whether a column is taller than the window.

import { all } from "./dom.js";

/** The header and the margins, in pixels. */
const EDGES = 88;

export function enableStickyColumns() {
  const columns = all(".part:not(.words-only, .wide) > *");
  const update = () => {
    const focused = visibleFocus();
    const wasInView = focused && isInView(focused);
    // Measuring all before changing any lays the page out once.
    const heights = columns.map((column) => column.offsetHeight);
    columns.forEach((column, i) => {
      const isTall = (heights[i] ?? 0) > window.innerHeight - EDGES;
      column.classList.toggle("holds-bottom", isTall);
      column.classList.toggle("holds-top", !isTall);
    });
    if (wasInView) revealFocus(); // a column that now sticks by its other end has moved
  };
  const observer = new ResizeObserver(update);
  // While a page loads, the browser keeps scrolling to its fragment, and would chase a sticky one.
  const observe = () => setTimeout(() => columns.forEach((column) => observer.observe(column)));
  if (document.readyState === "complete") observe();
  else window.addEventListener("load", observe);
  window.addEventListener("resize", update);
  // The document does not hear of the focus moving within a shadow root.
  for (const root of [document, ...all("klog-demo, klog-playground").map((e) => e.shadowRoot)]) {
    root?.addEventListener("focusin", revealFocus);
  }
  document.addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest('a[href^="#"]') : null;
    if (!link) return;
    if (link.getAttribute("href") === location.hash) setTimeout(showTarget);
    else window.addEventListener("hashchange", showTarget, { once: true });
  });
}

function visibleFocus() {
  const { activeElement } = document;
  const focused = activeElement?.shadowRoot?.activeElement ?? activeElement;
  return focused?.matches(":focus-visible") ? focused : null;
}

/** A browser cannot scroll to the hidden end of a sticky column, so that part stops sticking. */
function revealFocus() {
  const focused = visibleFocus();
  if (!focused || isInView(focused)) return;
  document.activeElement?.closest(".part")?.classList.add("stands-still");
  focused.scrollIntoView({ block: "nearest" });
}

/** @param {Element} element */
function isInView(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < window.innerHeight;
}

/** Scrolls to where the fragment's target is in the flow, not to where it was stuck. */
function showTarget() {
  const { classList } = document.documentElement;
  classList.add("stands-still");
  document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
  classList.remove("stands-still");
}
