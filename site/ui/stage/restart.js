// What a consumer has done since it last restarted.

/** @import { Moment } from "./moment.js" */

/** A restart is forgotten after this many of the consumer's events. */
const LOOK_BACK = 200;

/**
 * Returns a consumer's events since its last restart, or null if it has not restarted.
 * @param {Moment} moment
 * @param {string} id
 */
export function eventsSinceRestart({ cast, count }, id) {
  const newestFirst = cast.recent(id, count, LOOK_BACK);
  const start = newestFirst.findIndex(({ kind }) => kind === "start");
  const ranBefore = start >= 0 && start < newestFirst.length - 1;
  return ranBefore ? newestFirst.slice(0, start) : null;
}
