// The bar under an incident's picture: Run, its speed, and a scrubber that marks the alert.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/shapes.js";
import { BELL } from "./icons.js";

/** @import { ClockPlayhead } from "../cluster/playhead.js" */
/** @import { Child } from "../dom.js" */
/** @import { IncidentPlayer } from "./player.js" */

const SPEEDS = [1, 2, 5, 10, 30];
const TICK_SECONDS = [5, 10, 30, 60, 120, 300, 600, 1800, 3600];
/** The width of a time under the track, and the width of the bar that is not track. */
const LABEL_WIDTH = 64;
const BUTTONS_WIDTH = 214;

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

/** @type {(player: IncidentPlayer, clock: ClockPlayhead, width: number) => Child} */
function scrubberView(player, { recording: { startMs, endMs }, nowMs }, width) {
  const { t } = player;
  const alertMs = player.incident.shown?.incident?.alertMs ?? startMs;
  const length = Math.max(1, Math.ceil((endMs - startMs) / 1000));
  const now = nowMs === endMs ? length : Math.floor((nowMs - startMs) / 1000);
  const msAt = (/** @type {number} */ second) => Math.min(startMs + second * 1000, endMs);
  const placeAt = (/** @type {number} */ second) => ({ vars: { part: second / length } });
  return h("div", { class: "run-track" },
    h("input", {
      "type": "range",
      "min": 0,
      "max": length,
      "value": String(now),
      "aria-label": t("incident.time", { time: player.timeText(alertMs) }),
      "aria-valuetext": player.timeText(nowMs),
      "oninput": (/** @type {any} */ { target }) => player.scrubTo(msAt(Number(target.value))),
      ...placeAt(now),
    }),
    h("div", { "aria-hidden": true },
      h("span", { class: "bell", ...placeAt((alertMs - startMs) / 1000) },
        t("incident.alert"), BELL),
      h("b", placeAt(now), player.timeText(nowMs)),
      ticksOf(length, now, width).map((second) =>
        h("span", placeAt(second), player.timeText(msAt(second))))));
}

/** @type {(player: IncidentPlayer, width: number) => Child} */
export function runBarView(player, width) {
  const { t, clock, isPlaying, speed } = player;
  if (!clock) return null;
  const onchange = (/** @type {any} */ { target }) => {
    player.runSpeed = Number(target.value);
  };
  return [
    isPlaying ? button([icon("pause"), t("player.pause")], () => player.pause(), { class: "run" })
      : button([icon("play"), t("run.run")], () => player.run(), { class: "run" }),
    h("select", { "class": "run-speed", "aria-label": t("player.speed"), onchange },
      SPEEDS.map((each) =>
        h("option", { value: `${each}`, selected: each === speed }, `${each}×`))),
    scrubberView(player, clock, width - BUTTONS_WIDTH),
  ];
}
