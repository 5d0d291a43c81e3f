// The menu at the end of the row of tabs.

import { h } from "../base/dom.js";
import { icon } from "../stage/shapes.js";

/**
 * Draws a short label under a transparent select, whose options may be much longer.
 * @param {string} text
 * @param {{ value: string, text: string }[]} options
 * @param {Record<string, unknown>} props of the select
 */
export const menuView = (text, options, props) => h("div", { class: "evidence-menu" },
  h("span", { "aria-hidden": true }, text),
  icon("down", 14),
  h("select", props, options.map((option) => h("option", { value: option.value }, option.text))));
