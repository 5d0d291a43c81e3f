// An icon that is not among the stage's, from its outline on a grid of 24 by 24.

import { h } from "../base/dom.js";
import { path } from "../stage/shapes.js";

const STROKE = { "stroke-width": 2, "stroke-linecap": "round", "stroke-linejoin": "round" };

/** @type {(outline: string, size: number) => import("../base/dom.js").VNode} */
export const outlineIcon = (outline, size) => h("svg",
  { "class": "icon", "width": size, "height": size, "viewBox": "0 0 24 24", "aria-hidden": true },
  path(outline, "none", "currentColor", STROKE));
