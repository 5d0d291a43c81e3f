// Restores the scroll position and the focus on Back and Forward in the single file.

import { all } from "../dom.js";

const PARTS = "main > :is(.part, .fold), .fold[open] > .part";
const FOCUSABLE = "a[href], button, input, select, textarea, summary, [tabindex]";

/**
 * A page is rebuilt without its runs' output, so a position is relative to a part of it.
 * @typedef {object} Position
 * @property {number} part the index of the part at the top of the window, or -1 above the first
 * @property {number} y pixels from the top of that part, or of the page
 * @property {boolean[]} opened for each `<details>` in the text
 * @property {number} focused the index among the focusable elements, or -1
 */

/** The position of each history entry. */
export class ScrollHistory {
  constructor() {
    /** @private @type {Map<string, Position>} */
    this.positions = new Map();
    /** @private the id of the current entry */
    this.entry = "";
    history.scrollRestoration = "manual";
    // For a reload. Browsers differ in which of these events may still write to the history.
    for (const type of ["beforeunload", "pagehide"]) {
      window.addEventListener(type, () => write(this.entry, { ...currentPosition(), focused: -1 }));
    }
  }

  /** Saves the position of the entry that is being left. */
  leave() {
    this.positions.set(this.entry, currentPosition());
  }

  /**
   * Switches to the current entry, and returns its saved position, or null if it is new.
   * @returns {Position | null}
   */
  arrive() {
    /** @type {{ entry?: unknown, position?: Position } | null} */
    const state = history.state;
    if (typeof state?.entry === "string") {
      this.entry = state.entry;
      return this.positions.get(this.entry) ?? state.position ?? null;
    }
    this.entry = `${Date.now()}-${Math.random()}`;
    write(this.entry);
    return null;
  }

  /**
   * Replaces the current entry's fragment with its canonical form.
   * @param {string} hash
   */
  setHash(hash) {
    if (hash !== location.hash) write(this.entry, undefined, hash);
  }
}

/**
 * Replaces the current history entry.
 * @param {string} entry
 * @param {Position} [position]
 * @param {string} [hash]
 */
function write(entry, position, hash = location.hash) {
  try {
    history.replaceState({ entry, position }, "", hash);
  } catch { /* some browsers forbid this for files; Back then goes to the top of the page */ }
}

/** @param {number} part */
const topOf = (part) => all(PARTS)[part]?.offsetTop ?? 0;

/** @returns {Position} */
function currentPosition() {
  const part = all(PARTS).filter(({ offsetTop }) => offsetTop <= scrollY).length - 1;
  return {
    part,
    y: scrollY - topOf(part),
    opened: all("main details").map((each) => each.hasAttribute("open")),
    focused: [...document.querySelectorAll(FOCUSABLE)]
      .findIndex((each) => each === document.activeElement),
  };
}

/** @param {Position} position */
export function restorePosition({ part, y, opened, focused }) {
  for (const [i, each] of all("main details").entries()) {
    if (opened[i]) each.toggleAttribute("open", true);
  }
  const element = document.querySelectorAll(FOCUSABLE)[focused];
  if (element instanceof HTMLElement || element instanceof SVGElement) {
    element.focus({ preventScroll: true });
  }
  const scroll = () => scrollTo(0, topOf(part) + y);
  scroll();
  requestAnimationFrame(scroll); // by then the players have taken the place of their fallbacks
}

/**
 * Scrolls to an element and focuses it, as following a fragment link does.
 * @param {Element} element
 */
export function goTo(element) {
  for (let each = element.closest("details"); each;) {
    each.open = true;
    each = each.parentElement?.closest("details") ?? null;
  }
  for (const each of document.querySelectorAll(".target")) each.classList.remove("target");
  element.classList.add("target"); // replaces :target, which never matches here
  const { classList } = document.documentElement;
  classList.add("stands-still"); // a sticky column would report its stuck position
  element.scrollIntoView();
  classList.remove("stands-still");
  if (!(element instanceof HTMLElement || element instanceof SVGElement)) return;
  if (element.tabIndex < 0) element.setAttribute("tabindex", "-1");
  element.focus({ preventScroll: true });
}
