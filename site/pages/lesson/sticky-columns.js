// Keeps a column beside its longer neighbour, and keeps the focus and the fragment's target from
// hiding under a pinned player. CSS does the sticking, but cannot measure a column.

import { all } from "../dom.js";

const COLUMNS = ".part:not(.words-only, .wide, .has-player) > *, "
  + ".has-player:not(.wide) > .exhibits:has([data-layout], klog-demo)";
/** Between a pinned player and what is scrolled out from under it, in pixels. */
const MARGIN = 12;

export function enableStickyColumns() {
  const observer = new ResizeObserver((entries) => {
    for (const { target, borderBoxSize: [size] } of entries) {
      const column = /** @type {HTMLElement} */ (target);
      // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
      column.style.setProperty("--column-height", `${size?.blockSize}px`);
      column.classList.add("sticks");
    }
  });
  // While a page loads, the browser keeps scrolling to its fragment, and would chase a sticky one.
  const start = () => setTimeout(() => {
    uncoverTarget();
    for (const column of all(COLUMNS)) observer.observe(column);
  });
  if (document.readyState === "complete") start();
  else window.addEventListener("load", start);
  // The document does not hear of the focus moving within a shadow root.
  for (const root of [document, ...all("klog-demo, klog-playground").map((e) => e.shadowRoot)]) {
    root?.addEventListener("focusin", revealFocus);
  }
  for (const list of all("ol.guide")) {
    list.addEventListener("click", revealStage, true);
    followSteps(list);
  }
  window.addEventListener("hashchange", uncoverTarget);
  document.addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest('a[href^="#"]') : null;
    if (!link) return;
    if (link.getAttribute("href") === location.hash) setTimeout(showTarget);
    else window.addEventListener("hashchange", showTarget, { once: true });
  });
}

/**
 * Brings a pressed step out from under its stage, and the stage into the window if much of it is
 * outside.
 * @param {Event} event
 */
function revealStage({ target }) {
  const step = /** @type {Element} */ (target).closest("button, input")?.closest("li");
  const stage = step?.closest(".part")?.querySelector("[data-guide]")?.shadowRoot
    ?.querySelector(".player-stage");
  if (!step || !stage) return;
  requestAnimationFrame(() => {
    const isAsking = !isPlaying(step) && step.querySelector(".guess-skip")?.clientHeight;
    if (isAsking || coverOf(step)) show(step, "nearest");
    if (isAsking) return; // nothing plays yet
    // The first step has gone back to its place, from the foot of a phone's first screen.
    const nextTop = step.nextElementSibling?.getBoundingClientRect().top ?? 0;
    if (!step.previousElementSibling && isUnderPicture(step) && nextTop > window.innerHeight) {
      scrollSmoothlyBy(Math.max(0, stage.getBoundingClientRect().top));
      return;
    }
    uncoverChart(step);
    const { top, bottom, height } = stage.getBoundingClientRect();
    if (Math.max(-top, bottom - window.innerHeight) < height / 8) return;
    stage.parentElement?.scrollIntoView({ block: top < 0 ? "start" : "nearest" });
  });
}

/**
 * Scrolls a story's chart back out from under its pinned player, as far as the playing step, or
 * else the next one, stays in the window. On a phone, notes and questions push the chart there.
 * @param {Element} step
 */
function uncoverChart(step) {
  const player = playerOf(step);
  const chart = chartOf(step);
  if (!player || !chart) return;
  const covered = player.getBoundingClientRect().bottom - chart.getBoundingClientRect().top;
  const kept = isPlaying(step) ? step.firstElementChild : step.nextElementSibling;
  const { bottom } = (kept ?? step).getBoundingClientRect();
  const distance = Math.min(covered, window.innerHeight - MARGIN - bottom);
  if (distance >= 1) scrollSmoothlyBy(-distance);
}

/** @param {Element} step */
const chartOf = (step) => pinnedOf(step)?.shadowRoot?.querySelector(".lanes-box .timeline");

/** @param {Element} step */
const isPlaying = (step) => step.querySelector("[data-status=now]") !== null;

/** @param {Element} step */
function isUnderPicture(step) {
  const picture = playerOf(step)?.getBoundingClientRect();
  return picture !== undefined && step.getBoundingClientRect().right > picture.left;
}

/** @param {number} top */
function scrollSmoothlyBy(top) {
  const isCalm = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
  window.scrollBy({ top, behavior: isCalm ? "instant" : "smooth" });
}

/**
 * Scrolls to the step after a pressed one, and to the question that it unfolds. The pressed
 * step may go under the picture, which has its note too, unless it has the keyboard's focus. A
 * reader who has scrolled since is left alone.
 * @param {HTMLElement} list
 */
function followSteps(list) {
  /** @type {Element | null | undefined} */
  let pressed;
  list.addEventListener("click", ({ target }) => {
    pressed = /** @type {Element} */ (target).closest("button, input")?.closest("li");
  }, true);
  for (const type of ["wheel", "touchmove", "pointerdown", "keydown", "resize"]) {
    window.addEventListener(type, () => { pressed = null; }, { capture: true, passive: true });
  }
  const follow = () => {
    if (!pressed) return;
    uncoverChart(pressed); // its question may have folded
    scrollOnFrom(pressed);
  };
  new ResizeObserver(follow).observe(list);
  // A step may begin and end without changing its height.
  new MutationObserver(follow).observe(list, { subtree: true, attributeFilter: ["data-status"] });
}

/** @param {Element} pressed a step */
function scrollOnFrom(pressed) {
  const player = playerOf(pressed);
  if (!player) return;
  const stage = player.getBoundingClientRect();
  const isUnder = isUnderPicture(pressed);
  const isSticky = getComputedStyle(player).position === "sticky";
  // A chart would scroll away while it is drawn, and so would the picture in a low window.
  if (isUnder && isPlaying(pressed) && (chartOf(pressed) || !isSticky)) return;
  if (isUnder && stage.height > window.innerHeight) return;
  const isDone = pressed.querySelector("[data-status=done]") !== null;
  const wanted = isDone ? pressed.nextElementSibling ?? pressed : pressed;
  const kept = pressed.querySelector(":focus-visible") ? pressed
    : wanted.querySelector(".is-asking > .guess") ?? wanted;
  const ceiling = isUnder && isSticky ? stage.height : Math.max(stage.top, 0);
  const top = Math.min(wanted.getBoundingClientRect().bottom + MARGIN - window.innerHeight,
    kept.getBoundingClientRect().top - ceiling);
  if (top > 0 && stage.top > -MARGIN && stage.top < window.innerHeight) scrollSmoothlyBy(top);
}

/** Waits for the browser's own scroll, which knows nothing of what sticks. */
function revealFocus() {
  requestAnimationFrame(() => {
    const { activeElement } = document;
    const focused = activeElement?.shadowRoot?.activeElement ?? activeElement;
    if (!focused?.matches(":focus-visible")) return;
    const { top, bottom } = focused.getBoundingClientRect();
    if (bottom <= 0 || top >= window.innerHeight || coverOf(focused)) show(focused, "nearest");
    // A column that sticks may hang below the window, until its section ends.
    const column = activeElement?.closest(".has-steps > .sticks");
    const isSticky = column && getComputedStyle(column).position === "sticky";
    if (isSticky && focused.getBoundingClientRect().bottom > window.innerHeight + 1) {
      column.parentElement?.scrollIntoView({ block: "end" });
    }
  });
}

/** Leaves alone a target that the reader has scrolled past, as after a reload or Back. */
function uncoverTarget() {
  const target = document.querySelector(":target");
  if (target && target.getBoundingClientRect().top >= 0 && coverOf(target)) show(target, "start");
}

function showTarget() {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (target) show(target, "start");
}

/** @param {Element} element */
const pinnedOf = (element) =>
  element.closest(".part")?.querySelector("[data-layout=pinned], [data-guide]");

/** @param {Element} element */
const playerOf = (element) =>
  pinnedOf(element)?.shadowRoot?.querySelector(".player-box");

/**
 * Returns the pinned player of an element's section, if the element has scrolled under it.
 * @param {Element} element
 */
function coverOf(element) {
  const { host = element } = /** @type {Partial<ShadowRoot>} */ (element.getRootNode());
  const [pinned, player] = [pinnedOf(host), playerOf(host)];
  if (!player || player.contains(element) || element.closest(".exhibits")) return null;
  const [cover, box] = [player.getBoundingClientRect(), element.getBoundingClientRect()];
  const isBeside = box.right <= cover.left;
  // The steps come before their player in the tab order, but stand under it.
  const isBefore = host !== pinned && !element.closest(".steps")
    && pinned?.compareDocumentPosition(element) === element.DOCUMENT_POSITION_PRECEDING;
  return isBeside || isBefore || box.top >= cover.bottom - 1 ? null : player;
}

/**
 * Scrolls to where an element is in the flow, not to where it was stuck.
 * @param {Element} element
 * @param {ScrollLogicalPosition} block
 */
function show(element, block) {
  const { classList } = document.documentElement;
  classList.add("stands-still");
  element.scrollIntoView({ block });
  const player = coverOf(element);
  if (player) {
    // Where it sticks, not where it is: at the end of its section it has scrolled off in part.
    const top = Math.max(0, parseFloat(getComputedStyle(player).top) || 0);
    window.scrollBy(0, element.getBoundingClientRect().top - top - player.clientHeight - MARGIN);
  }
  classList.remove("stands-still");
}
