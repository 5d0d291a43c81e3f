// What is to be played once a run has arrived.

/**
 * The steps to play: from up to, but not including, to. If they are equal, the playhead only moves.
 * With fromLine they begin at that line of the script or later, which only the run can tell.
 * @typedef {{ from?: number | undefined, to?: number | undefined, fromLine?: number,
 *   isFast?: boolean, isStory?: boolean, isInstant?: boolean, key?: string, open?: string }} Range
 */
/**
 * What a run is for.
 * @typedef {object} Cue
 * @property {Range | null} range null leaves the player alone
 * @property {boolean} [isAnswered] the last answer will do, if it is for the same script
 * @property {boolean} [isSwitch]
 */

/** @type {(step: number) => Range} */
export const at = (step) => ({ from: step, to: step });
export const END = at(Infinity);
/** @returns {Cue} */
export const stay = () => ({ range: null, isAnswered: true });

/**
 * Returns the number of the line that follows the first lines of a script.
 * @param {string} start
 */
export const lineAfter = (start) => start.split("\n").length;

/** @type {(run: { steps: { line: number }[] }, line: number) => number} */
export const commandsBefore = ({ steps }, line) => steps.filter((step) => step.line < line).length;

/**
 * Returns how many commands of a run are in the first lines of its script.
 * @type {(run: { steps: { line: number }[] }, start: string) => number}
 */
export const commandsIn = (run, start) => commandsBefore(run, lineAfter(start));

/**
 * Turns a range's fromLine into steps.
 * @type {(range: Range, run: { steps: { line: number }[] }) => Range}
 */
export function resolveRange({ fromLine = 0, from = 0, to = Infinity, ...rest }, run) {
  const first = commandsBefore(run, fromLine);
  return { ...rest, from: Math.max(first, from), to: Math.max(first, to) };
}
