// A lesson's transport in Kafka mode: one row with the buttons and the time axis. The totals and
// the other charts are behind "Timeline".

import { h } from "../dom.js";
import { Surface } from "../player/surface.js";
import { transportButtons } from "../player/transport.js";
import { Timeline } from "./charts/timeline.js";
import { frameOf, runButtons, totalsRow } from "./transport.js";

/** @import { Child } from "../dom.js" */
/** @import { ClusterPlayer } from "./player.js" */

export class LessonRow {
  /** @param {ClusterPlayer} player */
  constructor(player) {
    const { t, cluster: { runner } } = player;
    this.player = player;
    this.buttons = new Surface({ class: "transport-buttons" },
      () => runner.isOffered ? runButtons(runner) : transportButtons(player));
    this.axis = new Surface({ class: "time-axis" }, (width) => this.axisView(width));
    this.details = new Surface({ class: "timeline-details" }, (width) => this.detailsView(width));
    /** @private */
    this.scrubber = new Timeline(t);
    /** @private */
    this.charts = new Timeline(t, () => this.details.draw());
  }

  /** @param {Child} extra the element's own buttons */
  view(extra) {
    this.buttons.draw();
    return h("div", { class: "transport charted" }, this.buttons.view(), this.axis.view(), extra);
  }

  /** Moves the playhead on the axis, and leaves the buttons as they are. */
  drawClock() {
    this.axis.draw();
    if (this.details.element?.isConnected) this.details.draw();
  }

  /**
   * @private
   * @param {number} width
   * @returns {Child}
   */
  axisView(width) {
    const { player, player: { clock } } = this;
    if (!clock) return null;
    const frame = frameOf(player, clock);
    const isFinished = !player.cluster.runner.isOffered;
    return this.scrubber.view({ ...frame, width, isFinished, isCompact: true, isLesson: true });
  }

  /**
   * @private
   * @param {number} width
   * @returns {Child}
   */
  detailsView(width) {
    const { player, player: { clock } } = this;
    if (!clock) return null;
    if (!player.hasAxis) return totalsRow(player, clock);
    return this.charts.view({ ...frameOf(player, clock), width });
  }
}
