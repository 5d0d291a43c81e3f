// The player's picture of a history: the program, the services that it calls, and their wires.

import { h } from "../../base/dom.js";
import { along, ease } from "../../stage/geometry.js";
import { ARRIVES } from "../../stage/marks.js";
import { arrow, glyph, line, rect } from "../../stage/shapes.js";
import { describeFile, fileView } from "./file.js";
import { arrange, wireOf } from "./layout.js";
import { copyView } from "./program.js";
import { describeService, serviceView } from "./service.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Picture } from "../../player/types.js" */
/** @import { Point } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { RunStory } from "../story.js" */
/** @import { AnyCard, Message, Row } from "../types.js" */
/** @import { Layout } from "./layout.js" */

/**
 * Draws a wire. The current message makes it an arrow, or crosses it out.
 * @param {Point[]} wire from the program
 * @param {Message | null} message
 * @param {number} travelled from 0 to 1
 */
function wireView(wire, message, travelled) {
  if (!message) return line(wire, "line", 2);
  const path = message.isInbound ? [...wire].reverse() : wire;
  const [x, y] = along(path, message.isDropped ? travelled / 2 : travelled);
  const dot = (/** @type {number} */ size, /** @type {string} */ colour) =>
    rect({ x: x - size / 2, y: y - size / 2, w: size, h: size }, size / 2, colour);
  if (!message.isDropped) return [arrow(path, "indigo", 2.5), travelled < 1 && dot(10, "indigo")];
  return [line(path, "cut", 2), dot(18, "cut"), glyph("cross", x, y, 12, "sheet")];
}

/** @implements {Picture} */
export class WorkshopPicture {
  #t;
  /** @type {Row[]} */
  #rows = [];
  /** @type {AnyCard[][]} all cards after each number of rows */
  #scenes = [];
  /** @type {Map<number, Layout>} by width */
  #layouts = new Map();

  /** @param {Translate} t */
  constructor(t) {
    this.#t = t;
  }

  /** @type {Picture["load"]} */
  load(recording) {
    const { cards, rows } = /** @type {RunStory} */ (recording.story).run;
    let scene = cards;
    this.#rows = rows;
    this.#scenes = [scene];
    for (const row of rows) {
      scene = scene.map((card) => row.cards.find(({ id }) => id === card.id) ?? card);
      this.#scenes.push(scene);
    }
    this.#layouts.clear();
  }

  /** @param {number} width */
  height(width) {
    return this.#layoutFor(width).height;
  }

  /** @type {Picture["view"]} */
  view({ width, time }) {
    const layout = this.#layoutFor(width);
    const count = Math.ceil(time);
    const row = this.#rows[count - 1];
    const travelled = Math.min((time % 1 || 1) / ARRIVES, 1);
    const isUnderway = Boolean(row?.message) && travelled < 1;
    const [program, ...services] = this.#scenes[isUnderway ? count - 1 : count] ?? [];
    const current = this.#scenes[count]?.[0];
    if (!program || !("copies" in program) || !current || !("copies" in current)) return h("div");

    // The program's own state shows at once, and what a call changes once the call has arrived.
    const copies = current.copies.map((copy, i) =>
      ({ ...copy, position: program.copies[i]?.position ?? "" }));
    const caller = copies.length - 1;
    const call = row?.kind === "call" || row?.message ? row.call : null;
    const wires = services.map(({ id }) => wireView(wireOf(layout, caller, id),
      row?.message?.card === id ? row.message : null, ease(travelled)));
    const description = [...copies.map(({ title, status, position }) =>
      `${title}: ${status} ${position}`.trim()), ...services.map((card) => this.#describe(card))];
    return h("div", { class: "scene" },
      h("svg", { width, "height": layout.height, "role": "img",
        "aria-label": description.join(". ") },
      wires.map((wire) => h("g", null, wire)),
      services.map((card) => h("g", { "data-card": card.id }, this.#cardView(card, layout))),
      copies.map((copy, i) => copyView(copy, layout.copies[i], i === caller ? call : null))));
  }

  /** @type {(card: AnyCard, layout: Layout) => Child} */
  #cardView(card, layout) {
    const seat = layout.seats.get(card.id);
    if (!seat || "copies" in card) return null;
    return "batches" in card ? fileView(this.#t, card, seat.box) : serviceView(this.#t, card, seat);
  }

  /** @param {AnyCard} card */
  #describe(card) {
    if ("copies" in card) return "";
    return "batches" in card ? describeFile(this.#t, card) : describeService(this.#t, card);
  }

  /** @param {number} width */
  #layoutFor(width) {
    const layout = this.#layouts.get(width) ?? arrange(this.#scenes, width);
    this.#layouts.set(width, layout);
    return layout;
  }
}
