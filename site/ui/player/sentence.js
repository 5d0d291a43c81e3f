// The story's clock, and one sentence about the current event or the selected record.

import { h } from "../base/dom.js";
import { icon, measure } from "../stage/marks.js";

/** @import { Translate } from "../types.js" */
/** @import { Beat } from "./beats.js" */
/** @import { Player } from "./player.js" */

/** Below this width the clock's icon stands above its text; player.css agrees. */
const NARROW = 560;
const LINE_HEIGHT = 1.35;
const PADDING = 6;
/** The part of a line that wrapping leaves in use. */
const LINE_FILL = 0.88;
/** A word such as an error's name, which can leave a gap of its own length when it wraps. */
const LONG_WORD = /\w{14,}/g;
/** @type {[string, number][]} */
const UNITS = [["d", 86_400_000], ["h", 3_600_000], ["min", 60_000]];

/**
 * Rounds a duration to one unit, so that it fits the clock.
 * @param {Translate} t
 * @param {number} ms
 */
export function clockText(t, ms) {
  const [unit, size] = UNITS.find(([, each]) => ms >= 2 * each)
    ?? (ms > 0 && ms < 100 ? ["ms", 1] : ["s", 1000]);
  const amount = ms / size;
  return t(`player.clock.${unit}`, { amount: Number(amount.toFixed(amount < 10 ? 1 : 0)) });
}

/** @type {(t: Translate, beat: Beat) => string} */
export const sentenceOf = (t, { event: { text }, sends }) =>
  sends ? t("player.run", { count: sends.length, text }) : text;

/**
 * Returns the sentence, and the word at its start that is ringed.
 * @param {Player} player
 */
export function narration(player) {
  const { t, notice, account, recording, playhead: { told, count }, limits } = player;
  if (notice || !recording) return { mark: "", text: notice };
  if (account) {
    const { name, text } = account;
    return { mark: name, text: text.startsWith(name) ? text.slice(name.length) : ` ${text}` };
  }
  if (count <= limits.first) return { mark: "", text: player.prompt };
  return { mark: "", text: told ? sentenceOf(t, told) : "" };
}

/**
 * Returns the author's words, unless the player has something more urgent to say.
 * @param {Player} player
 */
export const captionIn = ({ notice, account, playhead }) =>
  notice || account ? null : playhead.caption;

/**
 * @param {Player} player
 * @param {number} time counted in events
 */
function elapsedMs({ playhead: { recording: { events, steps }, beats }, limits }, time) {
  const opening = beats[limits.first]?.event;
  const now = events[Math.ceil(time) - 1];
  if (!opening || !now) return 0;
  // A script's clock may have moved in its first event.
  const start = Math.min(Number(opening.timeMs), Number(steps[0]?.nowMs ?? Infinity));
  return Math.max(0, Number(now.timeMs) - start);
}

/**
 * Returns the largest font size at which text fits a box; null if it has to scroll.
 * @param {string} text
 * @param {number[]} sizes
 * @param {number} width
 * @param {number} height
 */
export function fittingSize(text, sizes, width, height) {
  const gaps = (text.match(LONG_WORD) ?? []).join("");
  const length = measure(text + gaps, 14, 400) / 14;
  return sizes.find((size) =>
    Math.ceil(length * size / (width * LINE_FILL)) * size * LINE_HEIGHT <= height - PADDING)
    ?? null;
}

/** @type {(text: string, width: number, height: number) => number} in a row beside the clock */
export const sentenceSize = (text, width, height) => (width < NARROW
  ? fittingSize(text, [14, 13], width - 64, height)
  : fittingSize(text, [16, 15, 14, 13], width - 122, height)) ?? 12;

/**
 * @param {Player} player
 * @param {number} width
 * @param {number} height
 */
export function sentenceView(player, width, height) {
  const { t, playhead, limits } = player;
  const caption = captionIn(player);
  const { mark, text } = narration(player);
  const size = sentenceSize(mark + text, width, height);
  const doesTimePass = elapsedMs(player, playhead.beats[limits.last - 1]?.end ?? 0) > 0;
  const hasClock = doesTimePass || !player.layout.isSimplified;
  const live = { "aria-live": "polite", "aria-atomic": true };
  return [
    hasClock && h("span", { class: "clock", title: t("player.clock") },
      player.recording && [icon("clock", 16), clockText(t, elapsedMs(player, playhead.time))]),
    caption ? h("p", { class: "caption", ...live }, caption.content)
      : h("p", { class: player.notice && "notice", vars: { size: `${size}px` },
        tabindex: width > 0 && text !== "" && size === 12 && 0, ...live },
      mark && h("mark", null, mark), text),
  ];
}
