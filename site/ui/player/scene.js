// What a player shows above its transport: the picture, and the sentence under it.

import { h } from "../base/dom.js";
import { STANDARD_HEIGHT } from "../stage/layout.js";
import { PAPER_WIDTH } from "./surface.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Player, ViewOptions } from "./player.js" */

/** @typedef {(player: Player, options: ViewOptions, width: number, height: number) => Child} Box */

/**
 * The strut gives the box its least height. The picture fills the box, which a page may stretch.
 * @type {Box}
 */
export function pictureBox(player, options, width, height) {
  const { picture, recording, layout } = player;
  if (!recording && options.poster) return options.poster;
  const isReady = recording !== null && width > 0;
  const header = recording && picture.header?.();
  const least = isReady ? picture.height(width) : STANDARD_HEIGHT;
  const room = height - (header?.height ?? 0);
  return [
    header?.view,
    h("div", { class: "strut", vars: { height: `${least}px` } }),
    isReady && h("div", { class: "canvas" },
      pictureView(player, options, width, layout.isFitted ? room : Math.max(least, room))),
    !recording && h("div", { class: "empty" }, options.empty),
  ];
}

/** @type {Box} */
function pictureView(player, { faults = () => [], guess = null, range }, width, height) {
  const { picture, time, selected, layout: { isFitted }, playhead: { keyEvent, isCalm } } = player;
  return picture.view({ width, height, time, isCalm, selected, faults, keyEvent, guess, isFitted,
    firstStep: range?.[0] ?? 0, onSelect: (record) => player.select(record) });
}

/**
 * The picture at rest and without its buttons, which scales with the paper.
 * @type {(player: Player) => Child}
 */
export function paperPicture({ picture, recording, time, selected, playhead: { keyEvent } }) {
  if (!recording) return null;
  const [width, height] = [PAPER_WIDTH, picture.height(PAPER_WIDTH)];
  const frame = { width, height, time, selected, keyEvent, isCalm: true, isFile: true };
  return h("svg", { class: "paper-picture", viewBox: `0 0 ${width} ${height}` },
    picture.view(frame).children[0]);
}

/**
 * An unseen copy of the longest caption gives the box its height.
 * @type {Box}
 */
export function sentenceBox(player, { poster, empty, longestCaption = "" }, width, height) {
  const { recording, notice, transport, layout } = player;
  if (poster && !recording && !notice) return h("div", { class: "invitation" }, empty);
  return [transport.sentenceView(width, height),
    layout.hasCaptions && h("span", { "class": "longest", "data-text": longestCaption })];
}
