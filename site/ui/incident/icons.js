// The icons that only an incident has, and that chapters therefore do not download.

import { h } from "../dom.js";
import { path } from "../stage/shapes.js";

const STROKE = { "stroke-width": 2, "stroke-linecap": "round", "stroke-linejoin": "round" };

/** @type {(outline: string, size: number) => import("../dom.js").VNode} */
const iconOf = (outline, size) => h("svg",
  { "class": "icon", "width": size, "height": size, "viewBox": "0 0 24 24", "aria-hidden": true },
  path(outline, "none", "currentColor", STROKE));

export const BELL = iconOf("M4 18h16l-2-3v-5a6 6 0 0 0-12 0v5zM10 21h4", 14);
export const BULB = iconOf("M9 17v-2a6.5 6.5 0 1 1 6 0v2zM10 21h4", 18);
