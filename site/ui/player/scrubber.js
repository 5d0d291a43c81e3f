// The scrubber of every player: a playhead on a track, over a picture that its caller draws. An
// unseen range input serves the keyboard and screen readers. The pointer has the whole picture.

import { h } from "../base/dom.js";
import { clamp } from "../stage/geometry.js";
import { rect } from "../stage/shapes.js";

/** @import { Child } from "../base/dom.js" */

/**
 * Where the track is in its picture. A line hangs from the playhead down to `bottom`.
 * @typedef {{ width: number, left: number, right: number, y: number, bottom?: number }} Track
 */
/**
 * Positions count from 0, in any unit.
 * @typedef {object} Scale
 * @property {number} position of the playhead
 * @property {number} end how far the reader can go
 * @property {number} [span] the position at the right end of the track, if that is beyond the end
 * @property {number} step of an arrow key
 * @property {string} label
 * @property {(position: number) => string} describe
 * @property {(position: number) => void} onScrub gets a whole number
 */
/** @typedef {PointerEvent & { currentTarget: Element }} DragEvent */

/** A finger that has moved less than this sideways may be about to scroll the page. */
const DRAG_FROM = 6;

/**
 * Draws the bare track. It is a part of the picture, so that files and paper have it too.
 * @param {Pick<Track, "left" | "right" | "y">} track
 */
export const trackView = ({ left, right, y }) =>
  rect({ x: left - 2, y: y - 2, w: right - left + 4, h: 4 }, 2, "hair");

export class Scrubber {
  /** @type {(Track & Scale) | null} the latest, for the handlers */
  #shown = null;
  /** @type {{ x: number, isDragging: boolean } | null} */
  #press = null;

  /** @type {(track: Track, scale: Scale, picture: Child) => Child} */
  view(track, scale, picture) {
    const { left, right, y, bottom = y } = track;
    const { position, end, span = end, step, label, describe } = scale;
    this.#shown = { ...track, ...scale };
    const steps = position < end ? Math.floor(position / step) : Math.ceil(end / step);
    // In whole pixels, so that most frames repaint nothing.
    const moveTo = [Math.round(clamp(position / (span || 1), 0, 1) * (right - left)), 0];
    const vars = { left: `${left}px`, track: `${y}px`, bottom: `${bottom}px` };
    return h("div", { class: "scrubber", vars },
      picture,
      h("input", { "type": "range", "min": 0, "max": Math.ceil(end / step), "value": String(steps),
        "aria-label": label, "aria-valuetext": describe(Math.min(steps * step, end)),
        "oninput": this.#onInput }),
      this.#dragArea,
      h("div", { class: "scrubber-played" }, h("div", { moveTo })),
      h("div", { class: "scrubber-playhead", moveTo }));
  }

  #onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) =>
    this.#scrub(Number(target.value) * (this.#shown?.step ?? 0));

  #dragArea = h("div", {
    class: "scrubber-drag",
    onpointerdown: (/** @type {DragEvent} */ event) => {
      if (event.button !== 0) return;
      event.preventDefault();
      event.currentTarget.setPointerCapture(event.pointerId);
      this.#press = { x: event.clientX, isDragging: event.pointerType === "mouse" };
      if (this.#press.isDragging) this.#follow(event);
    },
    onpointermove: (/** @type {DragEvent} */ event) => {
      if (!this.#press) return;
      this.#press.isDragging ||= Math.abs(event.clientX - this.#press.x) >= DRAG_FROM;
      if (this.#press.isDragging) this.#follow(event);
    },
    onpointerup: (/** @type {DragEvent} */ event) => this.#press && this.#follow(event),
    onlostpointercapture: () => {
      this.#press = null;
    },
  });

  /** @param {DragEvent} event */
  #follow({ currentTarget: { parentElement: root }, clientX }) {
    if (!root || !this.#shown) return;
    const { width, left, right, end, span = end } = this.#shown;
    const box = root.getBoundingClientRect(); // a slide may be scaled
    const x = (clientX - box.left) * width / box.width;
    root.querySelector("input")?.focus({ preventScroll: true });
    this.#scrub(Math.round((x - left) / (right - left) * span));
  }

  /** @param {number} position */
  #scrub(position) {
    this.#shown?.onScrub(clamp(position, 0, this.#shown.end));
  }
}
