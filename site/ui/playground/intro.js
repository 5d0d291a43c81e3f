// The front page opens in motion: it plays the commands that come before its guide's first step.
// This only moves the playhead, so nothing is run, saved or announced.

import { layoutOf } from "../frame.js";

/** @import { Playground } from "./playground.js" */

/** It has no sentences, and so no pauses for reading. */
const PACE = { motionMs: 4800, totalMs: 0 };

/**
 * Plays up to the first step, unless the reader has pressed something or has a script of their own.
 * @param {Playground} playground which has just got its first picture
 */
export function playIntro(playground) {
  const { context, player, isGuided, hasRun, cue } = playground;
  const isFrontPage = layoutOf(context.host) === "card";
  const isUntouched = isGuided && !hasRun && !cue;
  if (!isFrontPage || !isUntouched) return;
  if (window.matchMedia("(prefers-reduced-motion: reduce)").matches) return;

  player.seek(0);
  player.playTo(endOfIntro(playground), PACE, (events) => events.at(-1));
}

/**
 * Reports whether the player is in motion, and will stop before the first step.
 * @param {Playground} playground
 */
export function isPlayingIntro(playground) {
  const { isPlaying, playhead } = playground.player;
  return isPlaying && playhead.target <= endOfIntro(playground);
}

/** @param {Playground} playground */
function endOfIntro({ player, opening }) {
  return player.playhead.positionOf(opening ?? 0);
}
