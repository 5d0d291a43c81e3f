// Where a reader was on each page of the way here: back and forward lead there again.

import { all } from "../dom.js";

/** What can have the focus. */
const FOCUSABLE = "a[href], button, input, select, textarea, summary, [tabindex]";

/**
 * A page is made anew when it is come back to, without what was run on it: heights differ.
 * @typedef {object} Place
 * @property {number} part which of the page's parts the window began in; -1: above all of them
 * @property {number} y pixels from the top of that part, or of the page
 * @property {boolean[]} opened of each `<details>` in the text
 * @property {number} focused which of all that can have the focus; -1: none of them
 */

/** The places of all entries of this document's history. */
export class Places {
  constructor() {
    /** @private @type {Map<string, Place>} */
    this.kept = new Map();
    /** @private the entry that is shown */
    this.entry = "";
    history.scrollRestoration = "manual";
    // So that a reload comes back there; browsers differ in which of the two may still write.
    for (const leaving of ["beforeunload", "pagehide"]) {
      window.addEventListener(leaving, () => write(this.entry, { ...here(), focused: -1 }));
    }
  }

  /** Keeps where the reader is on the entry that is being left. */
  leave() {
    this.kept.set(this.entry, here());
  }

  /**
   * Takes the entry that was come to, and gives where the reader was on it; null on a new one.
   * @returns {Place | null}
   */
  arrive() {
    /** @type {{ entry?: unknown, place?: Place } | null} */
    const state = history.state;
    if (typeof state?.entry === "string") {
      this.entry = state.entry;
      return this.kept.get(this.entry) ?? state.place ?? null;
    }
    this.entry = `${Date.now()}-${Math.random()}`;
    write(this.entry);
    return null;
  }

  /**
   * Gives the entry that is shown its address as links have it.
   * @param {string} hash
   */
  name(hash) {
    if (hash !== location.hash) write(this.entry, undefined, hash);
  }
}

/**
 * Writes to the entry that is shown; where the browser lets a file have none, only the place is
 * forgotten.
 * @param {string} entry
 * @param {Place} [place]
 * @param {string} [hash] its address from now on
 */
function write(entry, place, hash = location.hash) {
  try {
    history.replaceState({ entry, place }, "", hash);
  } catch { /* then back leads to a page's top */ }
}

/** @param {number} part */
const topOf = (part) => all(".part")[part]?.offsetTop ?? 0;

/** @returns {Place} where the reader is */
function here() {
  const part = all(".part").filter(({ offsetTop }) => offsetTop <= scrollY).length - 1;
  return {
    part,
    y: scrollY - topOf(part),
    opened: all("main details").map((each) => each.hasAttribute("open")),
    focused: [...document.querySelectorAll(FOCUSABLE)]
      .findIndex((each) => each === document.activeElement),
  };
}

/**
 * Goes to where the reader was.
 * @param {Place} place
 */
export function goBackTo({ part, y, opened, focused }) {
  for (const [i, each] of all("main details").entries()) {
    if (opened[i]) each.toggleAttribute("open", true);
  }
  const element = document.querySelectorAll(FOCUSABLE)[focused];
  if (element instanceof HTMLElement || element instanceof SVGElement) {
    element.focus({ preventScroll: true });
  }
  scrollTo(0, topOf(part) + y);
}

/**
 * Goes to a place of the page, and has the keyboard go on from there.
 * @param {Element} element
 */
export function goTo(element) {
  for (let each = element.closest("details"); each;) {
    each.open = true;
    each = each.parentElement?.closest("details") ?? null;
  }
  for (const each of document.querySelectorAll(".target")) each.classList.remove("target");
  element.classList.add("target"); // styles know it by this, since the address names no id alone
  const { classList } = document.documentElement;
  classList.add("stands-still"); // where it stands, and not where it was held beside another
  element.scrollIntoView();
  classList.remove("stands-still");
  if (!(element instanceof HTMLElement || element instanceof SVGElement)) return;
  if (element.tabIndex < 0) element.setAttribute("tabindex", "-1");
  element.focus({ preventScroll: true });
}
