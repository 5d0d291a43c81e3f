// What stands under the sentence of a Kafka-mode story: its buttons, time axis, charts and totals.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { PAPER_WIDTH, Surface } from "../player/surface.js";
import { tool, transportButtons } from "../player/transport.js";
import { icon } from "../stage/marks.js";
import { totalsView } from "./charts/text.js";
import { Timeline } from "./charts/timeline.js";

/** @import { Child } from "../dom.js" */
/** @import { ClusterPlayer } from "./player.js" */
/** @import { ClockPlayhead } from "./playhead.js" */
/** @import { Runner } from "./runner.js" */

const SPEEDS = [0.5, 1, 2, 5, 10];
/** Below this width a compact player has no height for a row of buttons. */
const NARROW = 560;

/** @param {Runner} runner */
export function runButtons(runner) {
  const { playground, player } = runner.cluster;
  const { t } = player;
  /** @type {(iconName: string, label: string, action: () => unknown) => Child} */
  const main = (iconName, label, action) => player.leadsWithRun
    ? button([icon(iconName, 18), t(label)], action,
      { "class": "primary run", "data-awaited": runner.isAwaited })
    : tool(iconName, t(label), action, { "data-awaited": runner.isAwaited });
  if (runner.isAtLimit) return [main("restart", "cluster.player.again", () => playground.reset())];
  return [
    player.isPlaying ? main("pause", "player.pause", () => player.pause())
      : main("play", "run.run", () => runner.start()),
    player.leadsWithRun && h("select", { "class": "run-speed", "aria-label": t("player.speed"),
      "onchange": (/** @type {any} */ { target }) => void (runner.speed = Number(target.value)) },
    // Setting the value on each frame would disturb an open menu.
    SPEEDS.map((speed) => h("option", { value: String(speed), selected: speed === runner.speed },
      `${speed}×`)))];
}

/**
 * Returns what every timeline of a player shows, and what pressing it does.
 * @param {ClusterPlayer} player
 * @param {ClockPlayhead} clock
 */
export function frameOf(player, { recording, count, nowMs }) {
  const { startMs, endMs } = recording;
  return { recording, count, nowMs, startMs, endMs, peers: player.peers,
    onRecord: (/** @type {string} */ record) => player.trace(record),
    onScrub: (/** @type {number} */ ms) => player.scrubTo(ms) };
}

/**
 * Draws the totals without any chart.
 * @param {ClusterPlayer} player
 * @param {ClockPlayhead} clock
 */
export function totalsRow(player, { recording, count }, isFile = false) {
  const totals = recording.stateAt(count).totals.get("all");
  return h("div", { "class": "timeline", "data-form": "compact" },
    totalsView(player.t, totals, isFile ? null : (record) => player.trace(record)));
}

export class ClockTransport {
  /** @param {ClusterPlayer} player */
  constructor(player) {
    this.player = player;
    /** @type {Child} the element's own buttons */
    this.extra = null;
    /** @private @type {{ buttons: Child, row: Child }} */
    this.kept = { buttons: null, row: null };
    /** @private */
    this.isClockOnly = false;
    this.surface = new Surface({ class: "player-timeline" }, (width) => this.view(width),
      () => this.timelineView(PAPER_WIDTH, null, true));
    this.timeline = new Timeline(player.t, () => this.surface.draw());
  }

  /** Moves the playhead on the axis, and leaves the buttons as they are. */
  drawClock() {
    this.isClockOnly = true;
    this.surface.draw();
    this.isClockOnly = false;
  }

  /**
   * @private
   * @param {number} width
   */
  view(width) {
    if (this.player.hasLessonRow) return null; // it is there for paper
    if (!this.isClockOnly) this.kept = this.placeButtons(width);
    const { buttons, row } = this.kept;
    return [this.timelineView(width, buttons), row && h("div", { class: "transport" }, row)];
  }

  /**
   * Shares the buttons between the timeline and a row under it.
   * @private
   * @param {number} width
   */
  placeButtons(width) {
    const { player, extra } = this;
    const { runner } = player.cluster;
    const hasOwnButtons = runner.playground.layout.name === "showcase";
    if (!player.hasAxis || hasOwnButtons) return { buttons: null, row: null };
    const own = runner.isOffered ? runButtons(runner) : transportButtons(player);
    if (runner.playground.isSlide) return { buttons: runner.isOffered && own[0], row: null };
    if (!player.isCompact) return { buttons: [own, extra], row: null };
    if (width < NARROW && !player.leadsWithRun) {
      return { buttons: [own[runner.isOffered ? 0 : 1], extra], row: null };
    }
    return { buttons: null, row: [h("div", { class: "transport-buttons" }, own), extra] };
  }

  /**
   * @private
   * @param {number} width
   * @param {Child} buttons
   */
  timelineView(width, buttons, isFile = false) {
    const { player } = this;
    const { clock, isCompact } = player;
    if (!clock) return null;
    // A slide has no height for both records and a chart.
    const isCrowded = player.cluster.playground.isSlide && !player.stage.choice.showsOverview
      && !buttons;
    if (!player.hasAxis || isCrowded) return totalsRow(player, clock, isFile);
    return this.timeline.view({ ...frameOf(player, clock), width, isCompact, isFile, buttons });
  }
}
