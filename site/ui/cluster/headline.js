// The clock and the sentence of a Kafka-mode story, which is mostly the engine's headline.

import { h } from "../dom.js";
import {
  captionIn, clockText, narration, sentenceSize, spaceForCaptions,
} from "../player/sentence.js";
import { icon } from "../stage/marks.js";
import { SILENCE, gistOf, textOf } from "./legs.js";

/** @import { Translate } from "../types.js" */
/** @import { ClusterPlayer } from "./player.js" */
/** @import { ClockPlayhead } from "./playhead.js" */

const SLOW_MS = 300;
/** On a slow phone, ordinary ticks must not make the sentence flicker. */
const SLOW_TICK_MS = 2000;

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
  /** @param {ClusterPlayer} player */
  constructor(player) {
    this.player = player;
    /** @private what a screen reader was last told */
    this.announced = SILENCE;
    /** @private @type {Promise<unknown> | null} a reply that the reader has to wait for */
    this.overdue = null;
  }

  /**
   * Says that the engine is at work, if it takes long.
   * @param {Promise<unknown>} reply
   * @param {boolean} isTick
   */
  waitFor(reply, isTick) {
    const show = (/** @type {typeof reply | null} */ overdue) => {
      this.overdue = overdue;
      this.player.surfaces.sentence.draw();
    };
    const timer = window.setTimeout(() => show(reply), isTick ? SLOW_TICK_MS : SLOW_MS);
    const end = () => {
      window.clearTimeout(timer);
      if (this.overdue === reply) show(null);
    };
    reply.then(end, end);
  }

  /**
   * @param {ClockPlayhead} clock
   * @param {number} width
   * @param {number} height
   */
  view(clock, width, height) {
    const { player } = this;
    const { t, notice, account, limits, cluster: { runner } } = player;
    const isTold = notice || account || clock.told && clock.count > limits.first;
    const { mark = "", text = "" } = isTold ? narration(player) : {};
    const words = this.overdue ? { lead: "", rest: t("cluster.player.working") }
      : isTold ? { lead: mark, rest: text.trim() } : clock.headline;
    if (!clock.followsClock || gistOf(words) !== gistOf(this.announced)) this.announced = words;
    // The row grows for a record's journey.
    const size = mark ? 14 : sentenceSize(textOf(words), width, height);
    const caption = this.overdue ? null : captionIn(player);
    const mayScroll = width > 0 && size === 12;
    const ms = clock.nowMs - clock.recording.startMs;
    return [
      h("span", { class: "clock", title: t("player.clock") },
        icon(this.overdue ? "wait" : runner.isAwaited ? "pause" : "clock", 16),
        timeText(t, clock.followsClock ? ms - ms % 1000 : ms),
        runner.isAwaited && h("small", null, t("cluster.player.paused"))),
      caption ? h("p", { class: "caption" }, caption.content)
        : h("p", { class: !this.overdue && notice && "notice", vars: { size: `${size}px` },
          tabindex: mayScroll && 0, "aria-hidden": !mayScroll },
        words.lead && [h(mark ? "mark" : "b", null, words.lead), " "], words.rest),
      h("span", { "class": "announced", "aria-live": "polite" },
        caption?.text ?? textOf(this.announced)),
      spaceForCaptions(player),
    ];
  }
}
