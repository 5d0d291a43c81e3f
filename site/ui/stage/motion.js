// What moves while an event takes effect. Each moving thing is a sprite: a small layer over the
// still picture, which the browser moves or fades without painting anything again.

import { h } from "../base/dom.js";

/** @import { Child, VNode } from "../base/dom.js" */
/** @import { Point } from "./geometry.js" */
/** @import { Log } from "./moment.js" */

/**
 * The picture before the current event.
 * @typedef {object} Before
 * @property {Map<string, Log["copies"]>} copies by log
 * @property {Map<string, number>} offsets by flag
 */

/**
 * Returns the content of a sprite whose origin is at a point of the drawing.
 * @type {(drawing: Child, origin?: Point) => VNode}
 */
export const spriteImage = (drawing, [x, y] = [0, 0]) =>
  h("svg", { width: 1, height: 1 }, h("g", { transform: `translate(${-x} ${-y})` }, drawing));

/** @type {(image: VNode, at: Point, props?: object) => VNode} */
export const spriteView = (image, at, props) =>
  h("div", { "class": "flying", "aria-hidden": true, "moveTo": at, ...props }, image);

/** Collects what the still picture leaves out until the event has settled. */
export class Motion {
  /** @param {Before | null} before null if nothing moves */
  constructor(before) {
    this.before = before;
    /** @private @type {{ image: VNode, at: Point, shift: number, fades: boolean }[]} */
    this.sprites = [];
  }

  /**
   * @param {Child} drawing at its final place
   * @param {Point} at a point of it
   * @param {{ shift?: number, fades?: boolean }} entrance shift is how far to the right it starts
   */
  add(drawing, at, { shift = 0, fades = false }) {
    this.sprites.push({ image: spriteImage(drawing, at), at, shift, fades });
  }

  /** @param {number} settled from 0 to 1 */
  view(settled) {
    return this.sprites.map(({ image, at: [x, y], shift, fades }) =>
      spriteView(image, [x + shift * (1 - settled), y], { fadeTo: fades ? settled : 1 }));
  }
}
