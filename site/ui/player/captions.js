// An author's words for the parts of a story. In a lesson they replace the engine's sentences.

import { readingMs } from "./pacing.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Beat } from "./beats.js" */
/** @import { Timing } from "./pacing.js" */

/** @typedef {{ text: string, content: Child }} Words the same words, plain and with their markup */
/**
 * @typedef {object} Caption
 * @property {number} from how many events come before its part
 * @property {number} to how many events have played at the end of its part
 * @property {Words | null} label shows while the part plays; null leaves that to the engine
 * @property {Words | null} note shows at the end of the part
 */

/**
 * Returns the caption of the part that a beat belongs to.
 * @param {Caption[]} captions
 * @param {Beat} beat
 */
export const captionOf = (captions, { end }) =>
  captions.find(({ from, to }) => from < end && end <= to);

/**
 * Returns the note that is due after some events. If two parts end there, the later one speaks.
 * @param {Caption[]} captions
 * @param {number} count
 */
export const noteAfter = (captions, count) =>
  captions.findLast(({ to }) => to === count)?.note ?? null;

/**
 * Pauses at the end of each part until its label has been read, or else for its note.
 * @param {Timing[]} timings which are changed in place
 * @param {Caption[]} captions
 * @param {boolean} showsNotes
 */
export function addReadingTime(timings, captions, showsNotes) {
  let shownMs = 0;
  for (const timing of timings) {
    shownMs += timing.moveMs + timing.holdMs;
    const caption = captionOf(captions, timing.beat);
    if (caption?.to !== timing.beat.end) continue;
    timing.holdMs += Math.max(0, readingMs(caption.label?.text ?? "") - shownMs);
    if (showsNotes && caption.note) {
      timing.noteAtMs = timing.moveMs + timing.holdMs;
      timing.holdMs += readingMs(caption.note.text);
    }
    shownMs = 0;
  }
}
