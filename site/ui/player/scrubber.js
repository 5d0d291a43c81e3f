// The whole story on one line: a range input over ticks for commands and markers for past faults.

import { h } from "../dom.js";
import { clamp } from "../stage/geometry.js";
import { chipOf, glyph, rect } from "../stage/marks.js";

/** @import { VNode } from "../dom.js" */
/** @import { Player } from "./player.js" */

/** @typedef {{ from: number, view: VNode }} Mark it shows once the playhead is past from */

const HEIGHT = 44;
/** Half the width of the input's thumb, as in player.css. */
const INSET = 8;
const MARKER_GAP = 12;
const TICK_GAP = 5;

/** @type {Record<string, [icon: string, colour: string]>} by the kind of a chip, gravest first */
const MARKERS = {
  lost: ["cross", "cut"],
  dropped: ["cross", "cut"],
  held: ["clock", "differs"],
  fault: ["fault", "ink"],
  frozen: ["freeze", "ink"],
  group: ["group", "indigo"],
  error: ["error", "differs"],
  elect: ["elect", "indigo"],
  restart: ["restart", "ink"],
};

export class Scrubber {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @private @type {{ inputs: unknown[], marks: Mark[] } | null} they are not drawn per event */
    this.marks = null;
  }

  /** @param {number} width */
  view(width) {
    const { player } = this;
    const { t, playhead: { beats, count }, limits: { first, last } } = player;
    const xOf = (/** @type {number} */ position) =>
      INSET + clamp((position - first) / (last - first || 1), 0, 1) * (width - 2 * INSET);
    const inputs = [beats, first, last, width];
    if (!this.marks?.inputs.every((input, i) => input === inputs[i])) {
      this.marks = { inputs, marks: this.marksOf(first, last, xOf) };
    }
    const x = xOf(count);
    const value = clamp(count, first, last) - first;
    const oninput = (/** @type {any} */ { target }) => player.moveTo(first + Number(target.value));
    return [
      h("svg", { width, "height": HEIGHT, "aria-hidden": true }, width > 0 && [
        rect({ x: INSET, y: 25, w: width - 2 * INSET, h: 4 }, 2, "hair"),
        h("g", null, this.marks.marks.map(({ from, view }) => from < x && view)),
        rect({ x: INSET, y: 25, w: x - INSET, h: 4 }, 2, "indigo"),
        rect({ x: x - 7, y: 20, w: 14, h: 14 }, 7, "indigo", "sheet", { "stroke-width": 2 })]),
      h("input", { "type": "range", "min": 0, "max": last - first, "value": String(value), oninput,
        "aria-label": t("player.timeline"), "aria-valuetext": value === 0 ? t("player.start")
          : t("player.position", { count: value, total: last - first }) }),
    ];
  }

  /**
   * @private
   * @param {number} first
   * @param {number} last
   * @param {(position: number) => number} xOf
   * @returns {Mark[]}
   */
  marksOf(first, last, xOf) {
    const { recording, beats } = this.player.playhead;
    /** @type {number[]} */
    const ticks = [];
    /** @type {Record<string, number[]>} */
    const wanted = Object.fromEntries(Object.keys(MARKERS).map((kind) => [kind, []]));
    const add = (/** @type {number[] | undefined} */ xs, /** @type {number} */ x) =>
      xs && x - (xs.at(-1) ?? -Infinity) >= TICK_GAP && xs.push(x);
    beats.slice(first, last).forEach(({ event }, i) => {
      if (event.index === recording.startOf(event.step)) add(ticks, xOf(first + i));
      add(wanted[chipOf(event, recording).kind], xOf(first + i + 0.5));
    });
    /** @type {number[]} */
    const taken = [];
    const markers = Object.entries(MARKERS).flatMap(([kind, [icon, colour]]) =>
      (wanted[kind] ?? []).flatMap((x) => {
        // A marker may stand a little to the right of its event, to clear a graver one.
        const place = [x, x + MARKER_GAP / 2].find((each) => each <= xOf(last)
          && taken.every((other) => Math.abs(each - other) >= MARKER_GAP));
        if (place === undefined) return [];
        taken.push(place);
        return { from: x,
          view: h("g", { "data-marker": kind }, glyph(icon, place, 12, 14, colour)) };
      }));
    const view = h("g", null, ticks.map((x) => rect({ x: x - 1, y: 23, w: 2, h: 8 }, 1, "line")));
    return [{ from: 0, view }, ...markers];
  }
}
