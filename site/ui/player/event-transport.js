// What stands under a story that plays from event to event: a sentence, buttons and the lanes.

import { h } from "../base/dom.js";
import { Lazy } from "../base/lazy.js";
import { EventTrack } from "./event-track.js";
import { sentenceView } from "./sentence.js";
import { PAPER_WIDTH, Surface } from "./surface.js";
import { transportButtons } from "./transport.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Player } from "./player.js" */
/** @import { Transport } from "./types.js" */

const PAPER_LANES_HEIGHT = 132;
/** With a group or transactions: lanes of 21 px for a broker, the coordinator and five clients. */
const CROWDED_HEIGHT = 7 * 21 + 6;

const lazyLanes = new Lazy(() => import("./lanes.js"));

/** @type {(player: Player, onkeydown: (event: KeyboardEvent) => void) => Surface} */
export function lanesSurface(player, onkeydown) {
  const redraw = () => surface.draw();
  /** @type {(width: number, height: number) => Child} */
  const content = (width, height) =>
    lazyLanes.view(player.t, redraw, ({ lanesPicture }) => lanesPicture(player, width, height));
  const surface = new Surface({ class: "lanes", tabindex: -1, onkeydown }, content,
    () => content(PAPER_WIDTH, player.tracks.isCrowded ? CROWDED_HEIGHT : PAPER_LANES_HEIGHT));
  return surface;
}

/** @implements {Transport} */
export class EventTransport {
  #player;
  #buttons;
  #track;

  /** @param {Player} player */
  constructor(player) {
    const track = new EventTrack(player);
    this.#player = player;
    this.#buttons = new Surface({ class: "transport-buttons" }, () => transportButtons(player));
    this.#track = new Surface({ class: "event-track" }, (width) => track.view(width));
    player.follow(this.#buttons, this.#track);
  }

  /** @type {Transport["sentenceView"]} */
  sentenceView(width, height) {
    return sentenceView(this.#player, width, height);
  }

  /** @type {Transport["view"]} */
  view(extra) {
    return h("div", { class: "transport" }, this.#buttons.view(), this.#track.view(), extra);
  }

  /** @type {Transport["timelineView"]} */
  timelineView() {
    const { tracks, surfaces } = this.#player;
    return surfaces.lanes.view({ vars: { least: `${tracks.isCrowded ? CROWDED_HEIGHT : 0}px` } });
  }
}
