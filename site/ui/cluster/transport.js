// What stands under the picture of a Kafka-mode story: its headline, buttons, time axis, charts and
// totals. It leaves any other story to the transport that it replaces.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { PAPER_WIDTH, Surface } from "../player/surface.js";
import { tool, transportButtons } from "../player/transport.js";
import { icon } from "../stage/marks.js";
import { layoutOf } from "./charts/figure.js";
import { seriesOf } from "./charts/series.js";
import { totalsView } from "./charts/text.js";
import { Timeline } from "./charts/timeline.js";
import { secondOf } from "./clock-pacer.js";
import { HeadlineRow } from "./headline.js";
import { textOf } from "./legs.js";
import { speedMenu } from "./speed-menu.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Transport } from "../player/types.js" */
/** @import { ClockPlayhead } from "./playhead.js" */
/** @import { Runner } from "./runner.js" */
/** @import { ClusterStage } from "./stage.js" */
/**
 * @typedef {Pick<Runner, "pacer" | "isOffered" | "isPrimary" | "isAwaited" | "isOverdue"
 *   | "isAtLimit" | "speed" | "setSpeed" | "start">} Run
 */

const SPEEDS = [0.5, 1, 2, 5, 10];
/** Below this width a compact player has no height for a row of buttons. */
const NARROW = 560;

/** @implements {Transport} */
export class ClockTransport {
  #player;
  #runner;
  #stage;
  #startAgain;
  #byEvents;
  #headline;
  /** @type {Record<"main" | "rowAxis" | "details", Timeline>} */
  #timelines;
  /** @type {Child} the widget's own buttons */
  #extra = null;
  /** @type {{ buttons?: Child, row?: Child }} */
  #placed = {};
  /** Only the playhead has moved, so the buttons stay as they are. */
  #isClockOnly = false;
  /** With the layout's transport "row", this one is only there for paper. */
  #main = new Surface({ class: "player-timeline" }, (width) => this.#mainView(width),
    () => this.#chartsView(PAPER_WIDTH, null, true));
  #rowButtons = new Surface({ class: "transport-buttons" }, () => this.#buttons());
  #rowAxis = new Surface({ class: "time-axis" }, (width) => this.#rowAxisView(width));
  #details = new Surface({ class: "timeline-details" }, (width) => this.#detailsView(width));

  /** @param {{ player: Player, runner: Run, stage: ClusterStage, startAgain(): void }} parts */
  constructor({ player, runner, stage, startAgain }) {
    const { t, surfaces } = player;
    this.#player = player;
    this.#runner = runner;
    this.#stage = stage;
    this.#startAgain = startAgain;
    this.#byEvents = player.transport;
    this.#headline = new HeadlineRow(player, runner);
    this.#timelines = {
      main: new Timeline(t, () => this.#main.draw()),
      rowAxis: new Timeline(t),
      details: new Timeline(t, () => this.#details.draw()),
    };
    player.follow(this.#main, this.#rowButtons, this.#rowAxis, this.#details);
    runner.pacer.drawWhileRunning(
      { input: (clock) => `${clock.count} ${this.#pixelOf(clock)}`,
        draw: () => this.#drawClock(), isQuick: true },
      { input: (clock) => `${secondOf(clock)} ${clock.keyEvent} ${textOf(clock.headline)}`,
        draw: () => surfaces.sentence.draw(), isQuick: true },
      { input: ({ isRunning }) => `${player.step} ${isRunning || player.stepsDone}`,
        draw: player.onMove },
      { input: ({ count }) => count, draw: () => surfaces.tools.draw() });
  }

  /** @type {Transport["sentenceView"]} */
  sentenceView(width, height) {
    const { clock } = this.#runner.pacer;
    return clock ? this.#headline.view(clock, width, height)
      : this.#byEvents.sentenceView(width, height);
  }

  /** @type {Transport["view"]} */
  view(extra) {
    const { hasAxis, isTimed } = this.#runner.pacer;
    this.#extra = extra;
    this.#main.draw();
    this.#rowButtons.draw();
    const main = isTimed && this.#main.view();
    if (!hasAxis) return [this.#byEvents.view(extra), main];
    const row = this.#isRow && h("div", { class: "transport charted" },
      this.#rowButtons.view(), this.#rowAxis.view(), extra);
    return [row, main];
  }

  /** @type {Transport["timelineView"]} */
  timelineView() {
    if (!this.#player.isTimed) return this.#byEvents.timelineView();
    return this.#isRow ? this.#details.view() : null;
  }

  /**
   * Returns the axis and the charts that it has at a width, or null.
   * @param {number} width
   */
  chartLayout(width) {
    const { clock, hasAxis } = this.#runner.pacer;
    if (!clock || !hasAxis) return null;
    const runs = [clock.recording, ...this.#player.peers].map(seriesOf);
    return layoutOf(runs,
      { ...this.#frameOf(clock), width, isCompact: this.#isCompact, isRow: this.#isRow });
  }

  get #isRow() {
    return this.#player.layout.transport === "row";
  }

  get #isCompact() {
    return this.#player.layout.transport !== "full";
  }

  /** @param {ClockPlayhead} clock */
  #pixelOf({ recording: { startMs, endMs }, nowMs }) {
    const { width } = this.#isRow ? this.#rowAxis : this.#main;
    return Math.floor(nowMs * width / (endMs - startMs));
  }

  #drawClock() {
    this.#isClockOnly = true;
    for (const surface of [this.#main, this.#rowAxis, this.#details]) surface.draw();
    this.#isClockOnly = false;
  }

  /**
   * Returns what every timeline shows, and what pressing it does.
   * @param {ClockPlayhead} clock
   */
  #frameOf({ recording, count, nowMs }) {
    const { startMs, endMs } = recording;
    return { recording, count, nowMs, startMs, endMs, peers: this.#player.peers,
      onRecord: (/** @type {string} */ record) => this.#stage.trace(record),
      onScrub: (/** @type {number} */ ms) => this.#runner.pacer.scrubTo(ms) };
  }

  /** @returns {Child[]} */
  #buttons() {
    const player = this.#player;
    const runner = this.#runner;
    const { t } = player;
    if (!runner.isOffered) return transportButtons(player);
    /** @type {(iconName: string, label: string, action: () => unknown) => Child} */
    const main = (iconName, label, action) => runner.isPrimary
      ? button([icon(iconName, 18), t(label)], action,
        { "class": "primary run", "data-awaited": runner.isAwaited })
      : tool(iconName, t(label), action, { "data-awaited": runner.isAwaited });
    if (runner.isAtLimit) return [main("restart", "cluster.player.again", this.#startAgain)];
    return [
      player.isPlaying ? main("pause", "player.pause", () => player.pause())
        : main("play", "run.run", () => runner.start()),
      runner.speed && speedMenu(t, SPEEDS, runner.speed, (speed) => runner.setSpeed(speed)),
    ];
  }

  /** @type {(width: number) => Child} */
  #mainView(width) {
    if (this.#isRow) return null;
    if (!this.#isClockOnly) this.#placed = this.#placeButtons(width);
    const { buttons, row } = this.#placed;
    return [this.#chartsView(width, buttons), row && h("div", { class: "transport" }, row)];
  }

  /**
   * Shares the buttons between the timeline and a row under it.
   * @param {number} width
   */
  #placeButtons(width) {
    const { isFitted } = this.#player.layout;
    const { isOffered, isPrimary, pacer } = this.#runner;
    if (!pacer.hasAxis) return {};
    const own = this.#buttons();
    if (isFitted) return { buttons: isOffered && own[0] };
    if (!this.#isCompact) return { buttons: [own, this.#extra] };
    if (width < NARROW && !isPrimary) return { buttons: [own[isOffered ? 0 : 1], this.#extra] };
    return { row: [h("div", { class: "transport-buttons" }, own), this.#extra] };
  }

  /** @type {(width: number, buttons: Child, isFile?: boolean) => Child} */
  #chartsView(width, buttons, isFile = false) {
    const { clock, hasAxis } = this.#runner.pacer;
    if (!clock) return null;
    // A slide has no height for both records and a chart.
    const isCrowded = this.#player.layout.isFitted && !this.#stage.choice.showsOverview && !buttons;
    if (!hasAxis || isCrowded) return this.#totalsView(clock, isFile);
    return this.#timelines.main
      .view({ ...this.#frameOf(clock), width, isCompact: this.#isCompact, isFile, buttons });
  }

  /** @type {(width: number) => Child} */
  #rowAxisView(width) {
    const { isOffered, pacer: { clock } } = this.#runner;
    return clock && this.#timelines.rowAxis.view(
      { ...this.#frameOf(clock), width, isFinished: !isOffered, isCompact: true, isRow: true });
  }

  /** @type {(width: number) => Child} */
  #detailsView(width) {
    const { clock, hasAxis } = this.#runner.pacer;
    if (!clock) return null;
    if (!hasAxis) return this.#totalsView(clock);
    return this.#timelines.details.view({ ...this.#frameOf(clock), width });
  }

  /**
   * Draws the totals without any chart.
   * @param {ClockPlayhead} clock
   */
  #totalsView({ recording, count }, isFile = false) {
    const totals = recording.stateAt(count).totals.get("all");
    return h("div", { "class": "timeline", "data-form": "compact" },
      totalsView(this.#player.t, totals, isFile ? null : (record) => this.#stage.trace(record)));
  }
}
