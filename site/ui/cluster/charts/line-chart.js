// A value over time. The timeline, a lesson's scrubber and the evidence all draw it with this.

import { DASHED, line, path } from "../../stage/shapes.js";

/** @import { Point } from "../../stage/geometry.js" */

/** @typedef {{ ms: number, value: number }} Reading */
/**
 * @typedef {object} Scale
 * @property {(ms: number) => number} xOf
 * @property {number} base the y of the value 0
 * @property {number} height from there up to the highest value
 * @property {number} highest
 */

/** @type {(scale: Scale, reading: Reading) => Point} */
export const pointOf = ({ xOf, base, height, highest }, { ms, value }) =>
  [xOf(ms), base - Math.max(value, 0) / highest * height];

/**
 * Returns the first of the highest readings.
 * @param {Reading[]} readings
 */
export function peakOf(readings) {
  const most = Math.max(...readings.map(({ value }) => value));
  return readings.find(({ value }) => value === most);
}

/**
 * Draws a line over a filled area.
 * @param {Scale} scale
 * @param {Reading[]} readings
 * @param {Reading[]} [compared] those of another run, which are dashed
 */
export function lineChart(scale, readings, compared) {
  const dashes = compared
    && line(compared.map((reading) => pointOf(scale, reading)), "line", 1.5, DASHED);
  const points = readings.map((reading) => pointOf(scale, reading).map((n) => n.toFixed(1)));
  const [first] = points;
  if (!first) return [dashes];
  const outline = `M${points.map((point) => point.join(" ")).join("L")}`;
  return [path(`${outline}V${scale.base}H${first[0]}z`, "indigo-bg"), dashes,
    path(outline, "none", "indigo", { "stroke-width": 2, "stroke-linejoin": "round" })];
}
