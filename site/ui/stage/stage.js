// The stage: the actors, their logs and the messages between them, at one moment of a recording.

import { h } from "../dom.js";

/** @import { Recording } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {{ record: string, copy: string | null }} Selection */
/** @typedef {{ name: string, label: string, icon: string, disabled: boolean, press(): void }} Fault */
/**
 * @typedef {object} Frame
 * @property {number} width
 * @property {number} height
 * @property {number} time in events: 7.4 is 40 % into the eighth
 * @property {boolean} [isCalm] nothing travels
 * @property {Selection | null} [selected]
 * @property {(selection: Selection | null) => void} [onSelect]
 * @property {(actor: string) => Fault[]} [faults]
 */

export class Stage {
  /**
   * @param {Translate} t
   * @param {() => void} update schedules a redraw
   */
  constructor(t, update) {
    this.t = t;
    this.update = update;
  }

  /**
   * @param {Recording} recording
   * @param {{ icons?: Record<string, string> }} [options] glyphs, by the names of clients
   */
  load(recording, { icons = {} } = {}) {
    this.recording = recording;
    this.icons = icons;
  }

  /** @param {number} _width */
  height(_width) {
    return 288;
  }

  /** @param {Frame} frame */
  view({ width, height }) {
    return h("div", { class: "scene" }, h("svg", { width, height }));
  }
}
