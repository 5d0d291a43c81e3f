// What the stage and the cluster's overview both need: a scale, and a cache of their parts.

import { h } from "../base/dom.js";
import { useFontOf } from "./text.js";

/** A fitted picture is laid out for this width, if it has the height. */
const FITTED_WIDTH = 740;
const MIN_ZOOM = 0.2;

/**
 * Returns a picture's scale, and its least height before scaling.
 * @param {{ width: number, height: number, isFitted?: boolean }} frame
 * @param {(width: number) => number} heightAt
 * @param {{ width: number, height: number }} full a larger box magnifies the picture, in eighths
 */
export function zoomFor({ width, height, isFitted }, heightAt, full) {
  if (!isFitted) {
    const least = heightAt(width);
    const room = Math.min(width / full.width, height / Math.max(least, full.height));
    return { least, zoom: Math.max(1, Math.floor(8 * room) / 8) };
  }
  let zoom = Math.max(1, width / FITTED_WIDTH);
  while (zoom > MIN_ZOOM && zoom * heightAt(width / zoom) > height) zoom *= 0.97;
  return { zoom, least: heightAt(width / zoom) };
}

export class Canvas {
  /**
   * @param {import("../types.js").Translate} t
   * @param {() => void} update schedules a redraw
   */
  constructor(t, update) {
    this.t = t;
    this.update = update;
    /** @protected @type {Map<string, { inputs: unknown[], value: any }>} */
    this.kept = new Map();
  }

  /**
   * Returns the value that was made from the same inputs last time, or makes it.
   * @template T
   * @param {string} name
   * @param {unknown[]} inputs
   * @param {() => T} make
   * @returns {T}
   */
  keep(name, inputs, make) {
    const old = this.kept.get(name);
    if (old && inputs.every((input, i) => input === old.inputs[i])) return old.value;
    const value = make();
    this.kept.set(name, { inputs, value });
    return value;
  }

  /**
   * An element that draws again if an author has set another font than labels were measured in.
   * @protected
   */
  fontProbe() {
    const mount = (/** @type {Element} */ probe) => queueMicrotask(() => { // in the page by then
      if (!useFontOf(probe)) return;
      this.kept.clear();
      this.update();
    });
    return h("span", { mount });
  }
}

/**
 * Returns the custom properties that put a control over a box of the picture.
 * @param {import("./geometry.js").Box} box
 */
export const at = (box) =>
  Object.fromEntries(Object.entries(box).map(([name, n]) => [name, `${n}px`]));
