// One batch of a segment as a block, for the inspector and the Files tab. See css/blocks.css.

import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */

/**
 * @param {object} block
 * @param {Child} block.title
 * @param {Child} block.detail the second line
 * @param {boolean} block.isBad it is hatched
 * @param {boolean} block.isSelected
 * @param {() => void} block.select
 * @param {object} props of the button
 */
export const blockView = ({ title, detail, isBad, isSelected, select }, props) =>
  h("button", { type: "button", class: isBad ? "block is-bad" : "block",
    "aria-pressed": isSelected, onclick: select, ...props },
  h("span", null, title), " ", h("small", null, detail));
