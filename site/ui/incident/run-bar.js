// The bar under an incident's picture: Run, its speed, and the scrubber with a mark at the alert.
// Run only plays the finished recording.

import { SECOND } from "../cluster/charts/axis.js";
import { ClockPacer, secondOf } from "../cluster/clock-pacer.js";
import { speedMenu } from "../cluster/speed-menu.js";
import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { timeText } from "../evidence/clock.js";
import { Scrubber, trackView } from "../player/scrubber.js";
import { Surface } from "../player/surface.js";
import { icon } from "../stage/shapes.js";
import { BELL } from "./icons.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Player } from "../player/player.js" */

const SPEEDS = [1, 2, 5, 10, 30];
const TICK_SECONDS = [5, 10, 30, 60, 120, 300, 600, 1800, 3600];
/** The width of a time under the track. */
const LABEL_WIDTH = 64;
const HEIGHT = 56;
/** With this, the track lines up with the charts' time axis. */
const INSET = 9;

/**
 * Returns the seconds to label under a track. They keep clear of the playhead's own label.
 * @param {number} length of the run, in seconds
 * @param {number} now
 * @param {number} width of the track
 */
function ticksOf(length, now, width) {
  const labelSeconds = length * LABEL_WIDTH / Math.max(width, 1);
  const step = TICK_SECONDS.find((seconds) => seconds >= 1.3 * labelSeconds) ?? length;
  const ticks = [length];
  for (let second = 0; second <= length - labelSeconds; second += step) ticks.push(second);
  return ticks.filter((second) => Math.abs(second - now) >= labelSeconds);
}

export class RunBar {
  isOffered = true;
  isLive = false;
  #player;
  #clockMs;
  #alertMs;
  #speed = 5;
  #scrubber = new Scrubber();
  #track = new Surface({ class: "run-track" }, (width) => this.#trackView(width));

  /**
   * @param {Player} player
   * @param {number | null} clockMs the time of day at the start
   * @param {() => number | undefined} alertMs only the original run has an alert
   */
  constructor(player, clockMs, alertMs) {
    this.#player = player;
    this.#clockMs = clockMs;
    this.#alertMs = alertMs;
    /** @readonly @type {ClockPacer} */
    this.pacer = new ClockPacer(player, this);
    this.pacer.drawWhileRunning({ input: secondOf, draw: () => this.#track.draw(), isQuick: true });
    player.follow(this.#track);
  }

  get speed() {
    return this.#speed;
  }

  /** Stops at the end, where the clock would wait for more. */
  wake() {
    if (this.#player.isAtEnd) this.#player.pause();
  }

  view() {
    const player = this.#player;
    const { t } = player;
    const setSpeed = (/** @type {number} */ speed) => {
      this.#speed = speed;
    };
    return h("div", { class: "run-bar" },
      player.isPlaying
        ? button([icon("pause"), t("player.pause")], () => player.pause(), { class: "run" })
        : button([icon("play"), t("player.play")], () => this.#run(), { class: "run" }),
      speedMenu(t, SPEEDS, this.#speed, setSpeed),
      this.#track.view());
  }

  /** At the end, it starts again. */
  #run() {
    const { isAtEnd, playhead } = this.#player;
    if (isAtEnd) this.pacer.scrubTo(playhead.recording.startMs);
    this.pacer.run();
  }

  /** @type {(width: number) => Child} */
  #trackView(width) {
    const { t } = this.#player;
    if (!this.pacer.clock || width === 0) return null;
    const { recording: { startMs, endMs }, nowMs } = this.pacer.clock;
    const length = Math.max(1, Math.ceil((endMs - startMs) / SECOND));
    const now = nowMs === endMs ? length : Math.floor((nowMs - startMs) / SECOND);
    const alertMs = this.#alertMs();
    const alert = alertMs === undefined ? null : (alertMs - startMs) / SECOND;
    const track = { width, left: INSET, right: width - INSET, y: HEIGHT / 2 };
    const trackWidth = track.right - track.left;
    const elapsedMs = (/** @type {number} */ second) => Math.min(second * SECOND, endMs - startMs);
    const describe = (/** @type {number} */ second) => timeText(elapsedMs(second), this.#clockMs);
    const placeAt = (/** @type {number} */ second) =>
      ({ vars: { place: `${INSET + trackWidth * second / length}px` } });
    const picture = [
      h("svg", { width, "height": HEIGHT, "aria-hidden": true }, trackView(track)),
      h("div", { "class": "run-labels", "aria-hidden": true },
        alert !== null
          && h("span", { class: "bell", ...placeAt(alert) }, t("incident.alert"), BELL),
        h("b", placeAt(now), describe(now)),
        ticksOf(length, now, trackWidth).map((each) => h("span", placeAt(each), describe(each)))),
    ];
    const label = alert === null ? t("player.timeline")
      : t("incident.time", { time: describe(alert) });
    return this.#scrubber.view(track, { position: now, end: length, step: 1, describe, label,
      onScrub: (second) => this.pacer.scrubTo(startMs + elapsedMs(second)) }, picture);
  }
}
