// The player's less used controls: its speed, the downloads, and the state as text.

import { button, select } from "../base/controls.js";
import { h, render } from "../base/dom.js";
import { download } from "../base/export.js";
import { languageOf } from "../base/i18n.js";
import { describe } from "../stage/describe.js";
import { icon } from "../stage/marks.js";
import { SPEEDS, getSpeed, setSpeed } from "./speed.js";
import { stageFile, timelineFile } from "./svg-export.js";

/** @import { Player } from "./player.js" */
/** @import { Theme } from "./svg-export.js" */

/**
 * Writes a file in the font and the colours that apply in an element.
 * @param {Element} parent
 * @param {(theme: Theme) => string} write
 */
function withThemeOf(parent, write) {
  const probe = parent.appendChild(document.createElement("div"));
  probe.hidden = true;
  /** @type {Record<string, string>} */
  const colours = {};
  const computed = (/** @type {string} */ token) => {
    render(probe, h("svg", { fill: `var(--${token})` }));
    return getComputedStyle(/** @type {Element} */ (probe.firstChild)).fill;
  };
  const file = write({ lang: languageOf(parent), font: getComputedStyle(probe).fontFamily,
    colourOf: (token) => colours[token] ??= computed(token) });
  probe.remove();
  return file;
}

/**
 * @param {Player} player
 * @param {{ isStateShown: boolean }} tools what they remember between two drawings
 */
export function toolsView(player, tools) {
  const { t, recording } = player;
  const { isStateShown } = tools;
  const disabled = recording === null;
  const toggleState = () => {
    tools.isStateShown = !isStateShown;
    player.surfaces.tools.draw();
  };
  return [
    h("div", { class: "row" },
      !player.pacer.hasOwnSpeed && select(t("player.speed"), String(getSpeed()),
        SPEEDS.map((speed) => [String(speed), `${speed}×`]),
        (speed) => setSpeed(Number(speed))),
      downloadButton(player, t("player.stage-file"), "stage", stageFile),
      !player.isTimed
        && downloadButton(player, t("player.timeline-file"), "timeline", timelineFile),
      button([t("player.state"), icon("down", 14)], toggleState,
        { "class": "tool", disabled, "aria-expanded": isStateShown })),
    isStateShown && recording && h("ul", { "aria-label": t("player.state") },
      describe(t, recording.stateAt(Math.floor(player.time))).map((line) => h("li", null, line))),
  ];
}

/**
 * @param {Player} player
 * @param {string} label
 * @param {string} name
 * @param {typeof stageFile} file
 */
function downloadButton(player, label, name, file) {
  const save = () => {
    const { element } = player.surfaces.tools;
    if (!element) return;
    download(`kaen-log-${name}.svg`,
      withThemeOf(element, (theme) => file(player, theme, player.surfaces.stage.width)));
  };
  return button([icon("download"), label], save, { "class": "tool", "disabled": !player.recording,
    "aria-label": player.t("player.download", { label }) });
}
