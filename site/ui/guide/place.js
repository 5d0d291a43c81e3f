// Where a session's script and a player's playhead are among a guide's tracks.

import { nameOfStep } from "../base/control-table.js";

/** @import { Target } from "./guide.js" */
/** @import { Track } from "./plan.js" */

/**
 * @typedef {object} Place
 * @property {number} track
 * @property {number} done how many of the track's commands have been played
 * @property {(from: number) => boolean} hasBegun whether the playhead has passed a command's start
 */

/**
 * @param {Target | null} target
 * @param {Track[]} tracks
 * @returns {Place}
 */
export function placeOf(target, tracks) {
  const start = { track: 0, done: 0, hasBegun: () => false };
  if (!target) return start;
  const { player, context, session: { cue, script, shown } } = target;
  const awaited = tracks.findIndex((each) => each.script === script);
  if (awaited >= 0 && cue?.range && context.controller.isBusy) {
    const { from = 0, to } = cue.range;
    return { track: awaited, done: from, hasBegun: () => from !== to };
  }
  const { recording, stepsDone, time, isPlaying } = player;
  if (!recording) return start;
  const track = tracks.findIndex((each) => each.script === shown?.script);
  if (track < 0) return branch(tracks, recording.steps.map(({ command }) => command), stepsDone);
  return { track, done: stepsDone,
    hasBegun: (from) => isPlaying && stepsDone >= from || time > recording.startOf(from) };
}

/**
 * Finds where the reader's own script has left the guide: on the track that it follows longest.
 * @param {Track[]} tracks
 * @param {string[]} commands
 * @param {number} done how many of them have been played
 * @returns {Place}
 */
function branch(tracks, commands, done) {
  let [track, longest] = [0, 0];
  tracks.forEach((each, i) => {
    const { shared, reached } = follow(each, commands);
    if (shared > longest && reached >= (each.bounds[0] ?? 0)) [track, longest] = [i, shared];
  });
  const { reached } = follow(/** @type {Track} */ (tracks[track]), commands.slice(0, done));
  return { track, done: reached, hasBegun: () => false };
}

/**
 * Returns how many commands a script and a track begin with in common, and how far along the track
 * that is. Expectations do not count, since a branch or a switch leaves them out.
 * @param {Track} track
 * @param {string[]} commands
 */
function follow(track, commands) {
  const isAction = (/** @type {string} */ command) => nameOfStep(command) !== "expect";
  const actions = commands.filter(isAction);
  let [shared, reached] = [0, 0];
  for (const command of track.commands) {
    if (isAction(command)) {
      if (command !== actions[shared]) break;
      shared++;
    }
    reached++;
  }
  return { shared, reached };
}
