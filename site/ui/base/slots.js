// Finds the parts of an author's lesson in the page. source/lesson.js reads a copy of them.

/** @type {(parent: Element, slot: string) => Element[]} */
export const slotted = (parent, slot) => [...parent.querySelectorAll(`[slot=${slot}]`)];

/**
 * Returns a step's label: its first bold text outside the question and the choices.
 * @param {Element} step
 */
export const labelOf = (step) => step.querySelector(":is(b, strong):not([slot=step] [slot] *)");

/**
 * Reports whether a playground is meant to be an incident, even one that lacks its alert.
 * @param {Element} host
 */
export const isIncident = (host) => slotted(host, "alert").length > 0
  || slotted(host, "change").length > 0;
