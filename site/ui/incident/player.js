// The cluster's player as an incident uses it: Run plays a finished recording, and the goals follow
// the playhead.

import { AXIS_MS, ClusterPlayer, PICTURE_MS } from "../cluster/player.js";
import { timeText } from "../evidence/clock.js";
import { Surface } from "../player/surface.js";
import { goalsView } from "./goals.js";
import { OperatorOverview } from "./picture.js";
import { runBarView } from "./run-bar.js";

/** @import { Cluster } from "../cluster/cluster.js" */
/** @import { Incident } from "./incident.js" */

export class IncidentPlayer extends ClusterPlayer {
  /** @param {Cluster} cluster */
  constructor(cluster) {
    super(cluster);
    this.incident = /** @type {Incident} */ (cluster.playground);
    this.runSpeed = 5;
    this.stage.overview = new OperatorOverview(this.t, this.stage.update);
    /** @type {Surface} */
    this.runBar = new Surface({ class: "run-bar" }, (width) => runBarView(this, width));
    /** @type {Surface} */
    this.goals = new Surface({ class: "goals", part: "goal" }, () => goalsView(this));
    Object.assign(this.surfaces, { runBar: this.runBar, goals: this.goals });
  }

  /** @override */
  get hasAxis() {
    return true;
  }

  /** @override */
  get speed() {
    return this.runSpeed;
  }

  /**
   * Formats a time of the story as the evidence does.
   * @param {number} ms
   * @returns {string}
   */
  timeText(ms) {
    return timeText(ms - this.playhead.recording.startMs, this.incident.markup?.clockMs ?? null);
  }

  /** @override At the end, it starts again. */
  run() {
    if (this.isAtEnd) this.scrubTo(this.playhead.recording.startMs);
    super.run();
  }

  /**
   * @override
   * @type {ClusterPlayer["advance"]}
   */
  advance(elapsedMs, now) {
    super.advance(elapsedMs, now);
    if (this.isAtEnd) this.pause();
  }

  /**
   * @override
   * @type {ClusterPlayer["clockParts"]}
   */
  clockParts({ count, nowMs }) {
    const second = `${Math.floor(nowMs / 1000)}`;
    return [
      [second, AXIS_MS, () => this.runBar.draw()],
      [`${count}`, PICTURE_MS, () => this.surfaces.stage.draw()],
      [second, PICTURE_MS, () => this.goals.draw()],
      [`${count} ${second}`, PICTURE_MS, () => this.evidence?.surface.draw()],
    ];
  }
}
