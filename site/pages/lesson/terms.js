// Opens a glossary term's definition beside its link. The page has the definitions in a template.

import { all, find } from "../dom.js";

/** In pixels: from the word, and from the window's edges. */
const GAP = 8;

/** @param {HTMLTemplateElement} template */
export function enableTerms(template) {
  /** @type {HTMLElement} */
  const card = document.importNode(find(template.content, ".definition"), true);
  if (!card.showPopover) return; // the links lead to the glossary
  document.body.append(card);
  /** @type {Element | null} the link whose definition is shown */
  let term = null;
  /** @param {Element} link */
  const definitionOf = (link) => template.content
    .querySelector(`[data-term="${link.getAttribute("href")?.split("#term-")[1]}"]`);
  const close = (isReturning = false) => {
    if (!term) return;
    if (isReturning && term instanceof HTMLElement) term.focus({ preventScroll: true });
    term.setAttribute("aria-expanded", "false");
    term = null;
    card.hidePopover();
  };
  for (const link of all("a.term")) link.setAttribute("aria-haspopup", "dialog");
  document.addEventListener("click", (event) => {
    const path = event.composedPath(); // an exercise shows its task in a shadow root
    const link = path.filter((each) => each instanceof Element).find((e) => e.matches("a, button"));
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    const definition = link.matches(".term") && !card.contains(link) && definitionOf(link);
    const wasOpen = link === term;
    close(card.contains(link));
    if (definition) event.preventDefault();
    if (!definition || wasOpen) return;
    term = link;
    show(card, definition, link);
  });
  card.addEventListener("keydown", (event) => {
    const stops = all("a, button", card);
    const ends = event.shiftKey ? [card, stops[0]] : [stops.at(-1)];
    const isLeaving = event.key === "Tab" && ends.some((each) => each === event.target);
    if (event.key === "Escape" || isLeaving) close(true); // Tab then goes on from the term
    if (isLeaving && event.shiftKey) event.preventDefault();
  });
  for (const type of ["pointerdown", "focusin"]) {
    document.addEventListener(type, (event) => {
      if (!event.composedPath().some((each) => each === card || each === term)) close();
    });
  }
  for (const type of ["scroll", "resize"]) {
    window.addEventListener(type, () => term && place(card, term), true);
  }
}

/**
 * @param {HTMLElement} card
 * @param {Element} definition
 * @param {Element} link
 */
function show(card, definition, link) {
  card.firstElementChild?.replaceChildren(document.importNode(definition, true));
  card.setAttribute("aria-label", find(card, "b").textContent);
  card.querySelector(":scope > a")?.setAttribute("href", link.getAttribute("href") ?? "");
  link.setAttribute("aria-expanded", "true");
  card.showPopover();
  place(card, link);
  card.focus({ preventScroll: true });
}

/**
 * Puts the card below the link, or above it if only there it fits.
 * @param {HTMLElement} card
 * @param {Element} link
 */
function place(card, link) {
  const { left, top, bottom } = link.getBoundingClientRect();
  const height = card.offsetHeight + GAP;
  const isAbove = bottom + height > window.innerHeight && top > window.innerHeight - bottom;
  const x = Math.min(left, document.documentElement.clientWidth - card.offsetWidth - GAP);
  // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
  card.style.translate = `${Math.max(GAP, x)}px ${isAbove ? top - height : bottom + GAP}px`;
}
