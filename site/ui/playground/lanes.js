// The pieces that the live picture is made of.

import { h } from "../dom.js";

/** @import { PlayRecord } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Translate } from "../types.js" */

const MAX_ITEMS = 40;

/**
 * @param {string} label
 * @param {string} kind
 * @param {...Child} children
 */
export const lane = (label, kind, ...children) => h("div", { class: `lane ${kind}`, role: "group",
  "aria-label": label }, h("span", { "aria-hidden": true }, label), h("div", null, children));

/**
 * Draws the last items of a list, and counts the others.
 * @template T
 * @param {Translate} t
 * @param {T[]} items
 * @param {(item: T) => Child} draw
 * @returns {Child}
 */
export function newest(t, items, draw) {
  const count = Math.max(items.length - MAX_ITEMS, 0);
  return [count > 0 && h("small", null, t("live.earlier", { count })),
    items.slice(count).map(draw)];
}

/**
 * A row of named offsets. -1 stands for none.
 * @param {Translate} t
 * @param {object} values
 * @param {string[]} names
 */
export const markers = (t, values, names) => h("p", { class: "markers" }, names.map((name) => {
  const value = Reflect.get(values, name);
  return h("span", null, t(`live.${name}`), " ", h("b", null, value < 0 ? "–" : value), " ");
}));

/** @param {PlayRecord} record */
export const recordText = ({ key, value }) => key === null ? `${value}` : `${key}=${value}`;
