// Finds the parts of an author's lesson in the page. playground/lesson.js reads a copy of them.

/** @type {(parent: Element, slot: string) => Element[]} */
export const slotted = (parent, slot) => [...parent.querySelectorAll(`[slot=${slot}]`)];

/**
 * Returns a step's label: its first bold text outside the question and the choices.
 * @param {Element} step
 */
export const labelOf = (step) => step.querySelector(":is(b, strong):not([slot=step] [slot] *)");
