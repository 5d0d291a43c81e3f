// The units in which a story is played: one event, or a long run of like sends.

/** @import { Event, Recording } from "./recording.js" */

/**
 * @typedef {object} Beat
 * @property {Event} event the first of its events
 * @property {number} end how many events have happened when it is over
 * @property {number[] | null} sends of a run: how many events precede each of its sends
 */

/** The fewest like sends that are played as one. */
const MIN_RUN = 10;

/** @param {Event} event */
export const isSend = (event) => event.kind === "produce" && event.request === null;

/**
 * @param {Event | undefined} a
 * @param {Event | undefined} b
 */
const isLike = (a, b) =>
  a?.kind === b?.kind && a?.from === b?.from && a?.to === b?.to && a?.fate === b?.fate;

/**
 * Returns where the send that begins at start ends: at the next send, or with its step.
 * @param {Event[]} events
 * @param {number} start
 */
function endOfSend(events, start) {
  for (let end = start + 1; ; end++) {
    const event = events[end];
    if (!event || isSend(event) || event.step !== events[start]?.step) return end;
  }
}

/**
 * Returns the starts of the like sends from start on, and the end of the last.
 * @param {Event[]} events
 * @param {number} start
 * @param {number[]} cuts
 */
function runAt(events, start, cuts) {
  const model = events.slice(start, endOfSend(events, start));
  const sends = [start];
  let end = start + model.length;
  while (!cuts.includes(end) && endOfSend(events, end) === end + model.length
    && model.every((event, i) => isLike(event, events[end + i]))) {
    sends.push(end);
    end += model.length;
  }
  return { sends, end };
}

/**
 * Returns where the send of each section's result begins. It is played in full.
 * @param {Event[]} events of a demo
 */
const lastSendsOf = (events) => events.filter(({ key }) => key)
  .map(({ index }) => events.findLastIndex((event) => event.index <= index && isSend(event)));

/**
 * @param {Recording} recording
 * @param {number[]} cuts counts of events at which a beat must end; each is the start of a step
 * @returns {Beat[]}
 */
export function beatsOf({ events, isDemo }, cuts) {
  const stops = isDemo ? [...cuts, ...lastSendsOf(events)] : cuts;
  const beats = [];
  for (let i = 0, event; (event = events[i]);) {
    const run = isSend(event) ? runAt(events, i, stops) : null;
    const beat = run && run.sends.length >= MIN_RUN ? { event, ...run }
      : { event, end: i + 1, sends: null };
    beats.push(beat);
    i = beat.end;
  }
  return beats;
}

/**
 * Returns how many beats are over after count events.
 * @param {Beat[]} beats
 * @param {number} count
 */
export function beatsWithin(beats, count) {
  let [low, high] = [0, beats.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((beats[middle]?.end ?? 0) <= count) low = middle + 1;
    else high = middle;
  }
  return low;
}
