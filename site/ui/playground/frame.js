// The boxes that a playground and a demo are made of. css/frame.css arranges them.

import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */

/**
 * Keeps a spacer as high as the player. Beside guided steps on a phone, the player slides along a
 * rail that spans the steps, and the spacer holds its place.
 * @param {HTMLElement} spacer
 */
function matchPlayer(spacer) {
  const observer = new ResizeObserver(([entry]) => {
    // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
    spacer.style.height = `${entry?.borderBoxSize[0]?.blockSize}px`;
  });
  queueMicrotask(() => {
    const box = spacer.parentElement?.querySelector(".player-box");
    if (box) observer.observe(box);
  });
}

/**
 * Brings the picture into the window with a control that Tab has reached. The browser would show
 * only the control, where the feedback may cover it.
 * @param {{ key: string, target: Element, currentTarget: Element }} event
 */
function revealPlayer({ key, target, currentTarget: box }) {
  if (key !== "Tab" || !box.querySelector(":scope > :is(.controls, .of-goal)")) return;
  box.scrollIntoView({ block: "nearest" });
  target.scrollIntoView({ block: "nearest" });
}

/**
 * @param {object} boxes
 * @param {Child} [boxes.head] words above the player
 * @param {Child} boxes.player what sticks to the top of the window in a chapter
 * @param {Child} [boxes.lanes] the rest of the player's card
 * @param {Child} boxes.details
 * @param {string} [boxes.state] classes for the style sheet
 * @param {boolean} [boxes.isBesideSteps] the page has the element's guided steps
 */
export function frame({ head, player, lanes, details, state = "", isBesideSteps }) {
  const box = player && h("div", { class: "player-box", onkeyup: revealPlayer }, player);
  return h("div", { class: `boxes ${state}${isBesideSteps ? " beside-steps" : ""}` }, head,
    isBesideSteps ? h("div", { class: "rail" }, box) : box,
    isBesideSteps && h("div", { class: "spacer", mount: matchPlayer }),
    lanes && h("div", { class: "lanes-box" }, lanes),
    h("div", { class: "details" }, details));
}

/**
 * A box with a heading row.
 * @param {object} card
 * @param {Child} card.title
 * @param {Child} [card.head] under the title
 * @param {Child} [card.tools] at the end of the row
 * @param {object} [card.props]
 * @param {...Child} body
 */
export const card = ({ title, head, tools, props }, ...body) =>
  h("div", { class: "card", ...props },
    h("div", { class: "head task" }, h("div", null, h("b", null, title), head), tools), body);
