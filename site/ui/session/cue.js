// What the player is to do with the result of a run.

/**
 * The steps to play: from up to, but not including, to. If they are equal, the playhead only moves.
 * With fromGuideStart they begin where the guide's timeline does, which only the run can tell.
 * @typedef {{ from?: number | undefined, to?: number | undefined, isFast?: boolean,
 *   isStory?: boolean, isInstant?: boolean, key?: string, open?: string,
 *   fromGuideStart?: boolean }} Range
 */
/**
 * What a run is for.
 * @typedef {object} Cue
 * @property {Range | null} range null leaves the player alone
 * @property {boolean} [isAnswered] the last answer will do, if it is for the same script
 * @property {boolean} [isSwitch]
 * @property {boolean} [skipsSetup] the range begins after the setup
 */

/** @type {(step: number) => Range} */
export const at = (step) => ({ from: step, to: step });
export const END = at(Infinity);
/** @type {(step: number, range: Range) => Range} */
export const notBefore = (step, { from = 0, to = Infinity }) =>
  ({ from: Math.max(step, from), to: Math.max(step, to) });
/** @returns {Cue} */
export const stay = () => ({ range: null, isAnswered: true });

/**
 * @param {import("../playground/playground.js").Playground} playground
 * @param {Range} range
 */
export function playRange({ player, guide }, range) {
  const { to = Infinity, isFast = false, isStory = false, isInstant, key, open } = range;
  const from = (range.fromGuideStart ? guide?.start : range.from) ?? 0;
  if (open !== undefined) player.opened = open;
  if (from === to) return player.seek(from);
  player.play(from, to, { isFast, isStory, key });
  if (isInstant) player.finish();
}
