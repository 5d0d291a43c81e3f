// The clock and the sentence of a Kafka-mode story, which is mostly the engine's headline.

import { h } from "../base/dom.js";
import { captionIn, clockText, narration, sentenceSize } from "../player/sentence.js";
import { icon } from "../stage/marks.js";
import { SILENCE, gistOf, textOf } from "./legs.js";

/** @import { Player } from "../player/player.js" */
/** @import { Translate } from "../types.js" */
/** @import { ClockPlayhead } from "./playhead.js" */

/**
 * A running clock must be seen to move, so it keeps its seconds for an hour.
 * @param {Translate} t
 * @param {number} ms
 */
function timeText(t, ms) {
  const seconds = Math.floor(ms / 1000);
  return seconds < 120 || seconds >= 3600 ? clockText(t, ms)
    : `+${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

export class HeadlineRow {
  #player;
  #runner;
  /** What a screen reader was last told. */
  #announced = SILENCE;

  /**
   * @param {Player} player
   * @param {{ isAwaited: boolean, isOverdue: boolean }} runner
   */
  constructor(player, runner) {
    this.#player = player;
    this.#runner = runner;
  }

  /**
   * @param {ClockPlayhead} clock
   * @param {number} width
   * @param {number} height
   */
  view(clock, width, height) {
    const player = this.#player;
    const { isAwaited, isOverdue } = this.#runner;
    const { t, notice, account, limits } = player;
    const isTold = notice || account || clock.told && clock.count > limits.first;
    const { mark = "", text = "" } = isTold ? narration(player) : {};
    const words = isOverdue ? { lead: "", rest: t("cluster.player.working") }
      : isTold ? { lead: mark, rest: text.trim() } : clock.headline;
    if (!clock.followsClock || gistOf(words) !== gistOf(this.#announced)) this.#announced = words;
    // The row grows for a record's journey.
    const size = mark ? 14 : sentenceSize(textOf(words), width, height);
    const caption = isOverdue ? null : captionIn(player);
    const mayScroll = width > 0 && size === 12;
    const ms = clock.nowMs - clock.recording.startMs;
    return [
      h("span", { class: "clock", title: t("player.clock") },
        icon(isOverdue ? "wait" : isAwaited ? "pause" : "clock", 16),
        timeText(t, clock.followsClock ? ms - ms % 1000 : ms),
        isAwaited && h("small", null, t("cluster.player.paused"))),
      caption ? h("p", { class: "caption" }, caption.content)
        : h("p", { class: !isOverdue && notice && "notice", vars: { size: `${size}px` },
          tabindex: mayScroll && 0, "aria-hidden": !mayScroll },
        words.lead && [h(mark ? "mark" : "b", null, words.lead), " "], words.rest),
      h("span", { "class": "announced", "aria-live": "polite" },
        caption?.text ?? textOf(this.#announced)),
    ];
  }
}
