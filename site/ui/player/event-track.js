// The whole story on the scrubber: ticks for its commands, and markers for past faults.

import { h } from "../base/dom.js";
import { clamp } from "../stage/geometry.js";
import { chipOf, glyph, rect } from "../stage/marks.js";
import { Scrubber, trackView } from "./scrubber.js";

/** @import { VNode } from "../base/dom.js" */
/** @import { Player } from "./player.js" */

/** @typedef {{ from: number, view: VNode }} Mark it shows once the playhead is past from */

const HEIGHT = 44;
/** Room for the playhead at either end. */
const INSET = 10;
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

export class EventTrack {
  #scrubber = new Scrubber();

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
    const track = { width, left: INSET, right: width - INSET, y: 27 };
    const picture = h("svg", { width, "height": HEIGHT, "aria-hidden": true }, width > 0 && [
      trackView(track), h("g", null, this.marks.marks.map(({ from, view }) => from < x && view))]);
    const total = last - first;
    return this.#scrubber.view(track, {
      position: clamp(count - first, 0, total),
      end: total,
      step: 1,
      label: t("player.timeline"),
      describe: (position) =>
        position === 0 ? t("player.start") : t("player.position", { count: position, total }),
      onScrub: (position) => player.moveTo(first + position),
    }, picture);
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
