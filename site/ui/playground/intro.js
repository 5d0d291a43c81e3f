// The front page opens in motion: it plays the commands that come before its guide's first step.
// This only moves the playhead, so nothing is run, saved or announced.

import { placementOf } from "../base/layouts.js";

/** @import { Player } from "../player/player.js" */

/** It has no sentences, and so no pauses for reading. */
const PACE = { motionMs: 4800, totalMs: 0 };

/**
 * @param {HTMLElement} host
 * @param {Player} player which has just got its first picture
 * @param {number} opening the guide's first step
 */
export function playIntro(host, player, opening) {
  if (placementOf(host) !== "card") return;
  if (window.matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  player.seek(0);
  player.playTo(player.playhead.positionOf(opening), PACE, (events) => events.at(-1));
}

/**
 * Reports whether the player is in motion, and will stop before the first step.
 * @type {(player: Player, opening: number) => boolean}
 */
export const isPlayingIntro = ({ isPlaying, playhead }, opening) =>
  isPlaying && playhead.target <= playhead.positionOf(opening);
