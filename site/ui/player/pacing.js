// How long each beat takes, and which of them get a sentence. A sentence that appears stays long
// enough to be read, so a press has time for few.

import { isSend } from "./beats.js";

/** @import { Beat } from "./beats.js" */

/**
 * @typedef {object} Pace
 * @property {number} motionMs the most that the beats may take to move, apart from the key beat
 * @property {number} totalMs how far pauses for reading may stretch the whole
 * @property {number} [keyHoldMs] how long the key beat's end state stands, if not the usual time
 */
/**
 * @typedef {object} Timing
 * @property {Beat} beat
 * @property {number} moveMs
 * @property {number} holdMs how long its end state then stands
 * @property {number} [noteAtMs] from when a caption's note shows, counted from the beat's start
 * @property {Beat | undefined} told the beat whose sentence shows meanwhile
 */

/** @satisfies {Record<string, Pace>} */
export const PACES = {
  press: { motionMs: 4400, totalMs: 6000 },
  run: { motionMs: 8000, totalMs: 15_000 },
  story: { motionMs: 20_000, totalMs: 30_000 },
  watch: { motionMs: Infinity, totalMs: Infinity },
};

const WORD_MS = 250;
/** Thai has no spaces between words, which have about four characters. */
const WORDS = /[\u0e01-\u0e5b]{1,4}|[^\s\u0e01-\u0e5b]+/g;
const KEY_MS = 1000;
/** Lets the eye find the key event's mark before anything else moves. */
const KEY_HOLD_MS = 600;
/** Routine that would have to move faster than this only flickers, and is left out. */
const MAX_HURRY = 2;
/** No limited pace has time for more sentences than this. */
const MAX_CANDIDATES = 16;

/** @param {string} sentence */
export const readingMs = (sentence) => WORD_MS * (sentence.match(WORDS)?.length ?? 0);

/** @param {Beat} beat */
const weightOf = ({ event, sends }) => sends ? Math.max(1, event.weight) : event.weight;

/**
 * @param {Beat} beat
 * @param {boolean} isCalm nothing travels
 */
function naturalMs(beat, isCalm) {
  const isRoutine = weightOf(beat) === 0;
  if (isCalm) return KEY_MS;
  if (beat.sends) return 2400;
  if (beat.event.to) return isRoutine ? 550 : 900;
  return isRoutine ? 250 : 600;
}

/** @param {{ table: string, id: string }} change */
const rowOf = ({ table, id }) => `${table} ${id}`;

/**
 * Reports whether the picture leaves a sentence behind: a beat begins another send, sets other
 * records in motion, or is news that changes what the sentence's event has changed.
 * @param {Beat} beat
 * @param {Beat} told
 */
function movesOn(beat, { event: told }) {
  const { to, records, changes } = beat.event;
  if (isSend(beat.event)) return true;
  if (to && records.length > 0 && !records.some((id) => told.records.includes(id))) return true;
  if (weightOf(beat) === 0) return false;
  const rows = new Set(told.changes.map(rowOf));
  return changes.some((change) => rows.has(rowOf(change)));
}

/** @param {Timing[]} timings */
const lengthOf = (timings) => timings.reduce((sum, each) => sum + each.moveMs + each.holdMs, 0);

/**
 * Times some beats. The picture waits until a sentence has been read, and the sentence goes when
 * the picture moves on. The key beat's sentence is the last, and stays.
 * @param {Beat[]} beats
 * @param {Pace} pace
 * @param {object} options
 * @param {Beat | undefined} options.key
 * @param {boolean} options.isCalm
 * @param {boolean} options.isDemo no sentence outlasts its section
 * @param {(beat: Beat) => string} options.sentenceOf
 */
export function schedule(beats, pace, { key, isCalm, isDemo, sentenceOf }) {
  const { motionMs, totalMs, keyHoldMs = KEY_HOLD_MS } = pace;
  const rateWith = (/** @type {Beat[]} */ moving) => Math.max(1, moving
    .reduce((sum, beat) => beat === key ? sum : sum + naturalMs(beat, isCalm), 0) / motionMs);
  const skipsRoutine = isCalm || rateWith(beats) > MAX_HURRY;
  const rate = rateWith(skipsRoutine ? beats.filter(weightOf) : beats);
  const msOf = (/** @type {Beat} */ beat) =>
    skipsRoutine && weightOf(beat) === 0 ? 0 : naturalMs(beat, isCalm) / rate;
  /** @type {typeof movesOn} */
  const leavesBehind = (beat, told) =>
    isDemo && beat.event.step !== told.event.step || movesOn(beat, told);

  /** @param {Set<Beat | undefined>} spoken */
  function timingsOf(spoken) {
    /** @type {Timing | undefined} */
    let speaking;
    let unreadMs = 0;
    return beats.map((beat) => {
      const isKey = beat === key;
      if (speaking && speaking.beat !== key && leavesBehind(beat, speaking.beat)) {
        speaking.holdMs = Math.max(0, unreadMs);
        speaking = undefined;
      }
      /** @type {Timing} */
      const timing = { beat, told: speaking?.beat, holdMs: isKey && !isCalm ? keyHoldMs : 0,
        moveMs: isKey ? KEY_MS : msOf(beat) };
      if (isKey || spoken.has(beat)) {
        if (speaking) speaking.holdMs = Math.max(0, unreadMs);
        [speaking, timing.told, unreadMs] = [timing, beat, readingMs(sentenceOf(beat))];
      }
      unreadMs -= timing.moveMs;
      return timing;
    });
  }

  const candidates = beats.slice(0, key && beats.indexOf(key)).filter(weightOf);
  if (totalMs === Infinity) return timingsOf(new Set(candidates));
  const spoken = new Set();
  const budget = Math.max(totalMs, lengthOf(timingsOf(spoken)));
  candidates.sort((a, b) => weightOf(b) - weightOf(a));
  for (const beat of candidates.slice(0, MAX_CANDIDATES)) {
    if (lengthOf(timingsOf(spoken.add(beat))) > budget) spoken.delete(beat);
  }
  return timingsOf(spoken);
}
