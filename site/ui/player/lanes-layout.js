// Which events and actors the lanes show, and where.

import { chipOf, chipWidth, fitChip, measure } from "../stage/marks.js";

/** @import { Chip } from "../stage/marks.js" */
/** @import { Beat } from "./beats.js" */
/** @import { Recording } from "./recording.js" */
/** @import { Actor } from "./tracks.js" */

/** @typedef {{ index: number, beat: Beat, chip: Chip, x: number, w: number }} Column */
/** @typedef {{ actors: Actor[], y: number }} Lane the last may hold several actors */

export const CHIP_SIZE = 12;
const MAX_NAME = 84;
export const MARGIN = 10;
const MAX_CHIP = 128;
const MIN_COLUMN = 44;
const MAX_STRETCH = 1.2;
const [MIN_PITCH, MAX_PITCH] = [21, 38];

/**
 * Returns where the lanes begin, after the actors' icons and names.
 * @param {Actor[]} actors
 */
export const leftOf = (actors) =>
  44 + Math.min(MAX_NAME, actors.reduce((most, { name }) => Math.max(most, measure(name)), 0));

/**
 * Returns a column that has yet to be placed.
 * @param {Recording} recording
 * @param {Beat[]} beats
 * @param {number} index
 * @returns {Column}
 */
export function columnOf(recording, beats, index) {
  const beat = /** @type {Beat} */ (beats[index]);
  const chip = fitChip(chipOf(beat.event, recording), MAX_CHIP / (beat.sends ? 2 : 1), CHIP_SIZE);
  if (beat.sends) {
    const isSame = recording.events[beat.sends.at(-1) ?? 0]?.label === beat.event.label;
    chip.label += `${isSame || chip.label.endsWith("…") ? "" : "…"} × ${beat.sends.length}`;
    chip.room = MAX_CHIP;
  }
  return { index, beat, chip, x: 0, w: Math.max(MIN_COLUMN, chipWidth(chip, CHIP_SIZE) + 8) };
}

/**
 * Takes columns in order of preference until one does not fit, and returns them in story order.
 * @param {Iterable<number>} indexes
 * @param {(index: number) => Column} column
 * @param {number} room
 */
export function take(indexes, column, room) {
  const columns = [];
  let used = 0;
  for (const index of indexes) {
    const next = column(index);
    if (columns.length > 0 && used + next.w > room) break;
    used += next.w;
    columns.push(next);
  }
  return columns.sort((a, b) => a.index - b.index);
}

/**
 * Yields the beats that have begun, from the newest. A later one would give the story away.
 * @param {number} count how many beats have begun
 * @param {{ first: number, last: number }} limits
 */
export function* nearest(count, { first, last }) {
  for (let index = Math.min(count, last) - 1; index >= first; index--) yield index;
}

/**
 * Spreads columns over the room from left on.
 * @param {Column[]} columns
 * @param {number} left
 * @param {number} room
 */
export function spread(columns, left, room) {
  const stretch = Math.min(MAX_STRETCH, room / columns.reduce((sum, { w }) => sum + w, 0));
  let right = left;
  return columns.map((column) => {
    const x = right;
    right += column.w * stretch;
    return { ...column, x, w: right - x };
  });
}

/**
 * Gives each actor a lane. If they do not fit, those nearest the playhead get one, and the others
 * share the last.
 * @param {Actor[]} actors
 * @param {Column[]} columns
 * @param {number} count how many beats have begun
 * @param {number} height
 * @returns {Lane[]}
 */
export function lanesOf(actors, columns, count, height) {
  const room = height - 6;
  const most = Math.max(3, Math.floor(room / MIN_PITCH));
  let groups = actors.map((actor) => [actor]);
  if (actors.length > most) {
    const distance = (/** @type {Column} */ { index }) => Math.abs(index - count + 1);
    const active = [...columns].sort((a, b) => distance(a) - distance(b))
      .flatMap(({ beat: { event } }) => [event.from, event.to]);
    const own = [...new Set([...active, ...actors.map(({ id }) => id)])]
      .filter((id) => actors.some((actor) => actor.id === id)).slice(0, most - 1);
    groups = [...actors.filter(({ id }) => own.includes(id)).map((actor) => [actor]),
      actors.filter(({ id }) => !own.includes(id))];
  }
  const pitch = Math.min(MAX_PITCH, room / groups.length);
  const top = 1 + (room - pitch * groups.length) / 2;
  return groups.map((group, i) => ({ actors: group, y: top + (i + 0.5) * pitch }));
}
