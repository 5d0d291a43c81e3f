// SVG shapes. A colour is the name of a token in tokens.css or picture-tokens.css.

import { h } from "../base/dom.js";
import { along, lengthOf } from "./geometry.js";
import { SQUEEZE, fit, measure } from "./text.js";

/** @import { VNode } from "../base/dom.js" */
/** @import { Box, Point } from "./geometry.js" */

/** Outlines on a grid of 24 by 24. */
const ICONS = {
  producer: "M4 12L20 4l-5 16-3.5-6.5zM11.5 13.5L20 4",
  consumer: "M4 13v6h16v-6h-4.5l-1.5 2.5h-4L8.5 13zM12 3.5V11M9 8l3 3 3-3",
  till: "M3 15h18v5H3zM5 15l1.5-7h11l1.5 7M12 8V3.5h4.5V8M9 11.5h.01M12 11.5h.01M15 11.5h.01"
    + "M10.5 17.5h3",
  bowl: "M3 12h18c0 3.5-2.5 6-5.5 7v1.5h-7V19C5.5 18 3 15.5 3 12zM7 9c-1.5-2 1.5-3 0-5"
    + "M11 9c-1.5-2 1.5-3 0-5M14 12l5-8M16.5 12l5-6",
  broker: "M4 4h16v7H4zM4 13h16v7H4zM7.5 7.5h.01M7.5 16.5h.01M12 7.5h5M12 16.5h5",
  coordinator: "M7 4h10v16l-5-4-5 4z",
  elect: "M4 18L3 7l5.5 4L12 5l3.5 6L21 7l-1 11z",
  power: "M9 3v5M15 3v5M6 8h12v4a6 6 0 0 1-12 0zM12 18v3",
  restart: "M5 12a7 7 0 1 0 2.5-5.4L5 9M5 4v5h5",
  isolate: "M2 12h6M16 12h6M14 5l-4 14",
  heal: "M2 12h7M15 12h7M12 9a3 3 0 1 0 .01 0",
  fault: "M13 3L5 14h6l-1 7 8-11h-6z",
  stop: "M12 3a9 9 0 1 0 .01 0M9.5 9.5h5v5h-5z",
  kill: "M8 21v-4a8 7.5 0 1 1 8 0v4zM12 18v3M9 10a1 1 0 1 0 .01 0M15 10a1 1 0 1 0 .01 0",
  controller: "M2 12h5l3-7 4 14 3-7h5",
  fenced: "M12 3a9 9 0 1 0 .01 0M6 6l12 12",
  eligible: "M6 21V4h13l-3 4.5 3 4.5H6",
  ok: "M5 12.5l4.5 4.5L19 7",
  cross: "M6 6l12 12M18 6L6 18",
  error: "M12 3L2 20h20zM12 10v4M12 17h.01",
  wait: "M6 3h12M6 21h12M7 3c0 7 10 11 10 18M17 3c0 7-10 11-10 18",
  clock: "M12 3a9 9 0 1 0 .01 0M12 7v5l3 2",
  search: "M10.5 4a6.5 6.5 0 1 0 .01 0M15.5 15.5L21 21",
  ask: "M12 2a10 10 0 1 0 .01 0M9 9.5a3 3 0 1 1 4.5 2.6c-1 .6-1.5 1-1.5 2M12 17.5h.01",
  lock: "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3",
  play: "M7 4.5v15L19.5 12z",
  pause: "M8 5v14M16 5v14",
  back: "M15 5l-7 7 7 7",
  next: "M9 5l7 7-7 7",
  down: "M6 9l6 6 6-6",
  compact: "M3 12h7M7 8l3 4-3 4M21 12h-7M17 8l-3 4 3 4",
  freeze: "M12 2v20M3.3 7l17.4 10M3.3 17L20.7 7M9 4l3 3 3-3M9 20l3-3 3 3",
  thaw: "M12 3c4 5 6 8 6 11.5a6 6 0 0 1-12 0C6 11 8 8 12 3z",
  group: "M4 8h15M15 4l4 4-4 4M20 16H5M9 12l-4 4 4 4",
  leave: "M10 4H5v16h5M10 12h11M17 8l4 4-4 4",
  onward: "M3 12h17M14 6l6 6-6 6",
  mail: "M3 5h18v14H3zM3 6l9 7 9-7",
  bin: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
  plus: "M12 5v14M5 12h14",
  minus: "M12 3a9 9 0 1 0 .01 0M8 12h8",
  lanes: "M4 6h9M9 12h11M6 18h8",
  more: "M5 11a1 1 0 1 0 .01 0M12 11a1 1 0 1 0 .01 0M19 11a1 1 0 1 0 .01 0",
  help: "M12 3a9 9 0 1 0 .01 0M9.5 9.5a2.5 2.5 0 1 1 3.5 2.3c-.7.4-1 .9-1 1.7M12 17h.01",
  script: "M4 7l5 5-5 5M12 18h8",
  download: "M12 4v11M7 10l5 5 5-5M5 20h14",
  tools: "M4 7h9M17 7h3M15 4.5v5M4 17h3M11 17h9M9 14.5v5",
  "full-screen": "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5",
  "exit-full-screen": "M9 4v5H4M20 9h-5V4M15 20v-5h5M4 15h5v5",
  undo: "M9 5L4 10l5 5M4 10h10a5 5 0 0 1 0 10h-3",
};

/** The glyphs that an author can give to a client. */
export const CLIENT_ICONS = ["producer", "consumer", "till", "bowl"];

export const DASHED = { "stroke-dasharray": "4 3" };
export const DOTTED = { "stroke-dasharray": "1 4", "stroke-linecap": "round" };

/** @param {string} colour */
const paint = (colour) =>
  colour === "none" || colour === "currentColor" ? colour : `var(--${colour})`;
/** @param {number} value */
const round = (value) => Math.round(value * 10) / 10;

/** @type {(d: string, fill: string, stroke?: string, more?: object) => VNode} */
export const path = (d, fill, stroke = "none", more) =>
  h("path", { d, fill: paint(fill), stroke: paint(stroke), ...more });

/**
 * Draws an icon around a point.
 * @param {string} name
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {string} colour
 */
export const glyph = (name, x, y, size, colour, fill = "none") =>
  path(Reflect.get(ICONS, name) ?? "", fill, colour, {
    "transform": `translate(${round(x - size / 2)} ${round(y - size / 2)}) scale(${size / 24})`,
    "stroke-width": size > 26 ? 1.4 : size > 16 ? 1.8 : 2.5,
    "stroke-linecap": "round", "stroke-linejoin": "round" });

/**
 * An icon for a button, in the colour of its text.
 * @param {string} name
 */
export const icon = (name, size = 18) =>
  h("svg", { "class": "icon", "width": size, "height": size, "aria-hidden": true },
    glyph(name, size / 2, size / 2, size, "currentColor"));

/**
 * @param {Box} box
 * @param {number} radius
 * @param {string} fill
 * @param {object} [more]
 */
export const rect = (box, radius, fill, stroke = "none", more) => h("rect", {
  x: round(box.x), y: round(box.y), width: round(Math.max(box.w, 0)), height: round(box.h),
  rx: radius, fill: paint(fill), stroke: paint(stroke), ...more });

/**
 * Draws one line of text, centred on y and shortened to max pixels.
 * @param {string | string[]} text or its forms, of which the first that fits is drawn
 * @param {number} x
 * @param {number} y
 * @param {{ size?: number, colour?: string, weight?: number, max?: number,
 *   anchor?: "start" | "middle" | "end" }} [style]
 */
export function label(text, x, y, style) {
  const { size = 12, colour = "ink", weight = 400, anchor = "middle", max } = style ?? {};
  const forms = typeof text === "string" ? [text] : text;
  const shown = max === undefined ? forms[0] ?? ""
    : forms.find((each) => measure(each, size, weight) <= max * SQUEEZE)
      ?? fit(forms.at(-1) ?? "", max, size, weight);
  return h("text", { "x": round(x), "y": round(y + size * 0.36), "font-size": size,
    "font-weight": weight, "text-anchor": anchor, "fill": paint(colour),
    ...shown && max && measure(shown, size, weight) > max
      && { textLength: round(max), lengthAdjust: "spacingAndGlyphs" } }, shown);
}

/**
 * @param {Point[]} points
 * @param {string} colour
 * @param {object} [more]
 */
export const line = (points, colour, width = 1.5, more) => h("polyline", {
  "points": points.map((point) => point.map(round)).join(" "), "fill": "none",
  "stroke": paint(colour), "stroke-width": width, "stroke-linejoin": "round", ...more });

/**
 * Draws a line with a head at its last point.
 * @param {Point[]} points
 * @param {string} colour
 */
export function arrow(points, colour, width = 1.5) {
  const back = (/** @type {number} */ pixels) => along(points, 1 - pixels / lengthOf(points));
  const [[x, y], [fromX, fromY]] = [along(points, 1), back(6)];
  const degrees = Math.atan2(y - fromY, x - fromX) * 180 / Math.PI;
  return [line([...points.slice(0, -1), back(2)], colour, width),
    path("M0 0l-8-4.5v9z", colour, "none",
      { transform: `translate(${round(x)} ${round(y)}) rotate(${round(degrees)})` })];
}

/**
 * Fills a box with the diagonal lines that mean lost or off. Adjacent boxes' lines meet.
 * @param {Box} box
 */
export function hatch(box) {
  const { x, y, w, h: height } = box;
  let d = "";
  for (let top = Math.ceil(x / 8) * 8; top < x + w + height; top += 8) {
    const [from, to] = [Math.min(top, x + w), Math.max(top - height, x)];
    d += `M${round(from)} ${round(y + top - from)}L${round(to)} ${round(y + top - to)}`;
  }
  return [rect(box, 0, "cut-bg"), path(d, "none", "cut", { opacity: 0.35, "stroke-width": 1.5 })];
}
