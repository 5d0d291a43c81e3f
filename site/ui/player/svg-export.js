// The stage and the timeline as SVG files that need no style sheet.

import { h, render } from "../dom.js";
import { label } from "../stage/marks.js";
import { stripView } from "./lanes.js";
import { MARGIN, columnOf, leftOf, take } from "./lanes-layout.js";

/** @import { Child } from "../dom.js" */
/** @import { Player } from "./player.js" */

const STAGE_WIDTH = 800;
const TIMELINE_WIDTH = 1200;
const LANE_PITCH = 30;
const MAX_LANES = 16;
const ROW_GAP = 24;
/** The most events in a timeline. Of a longer story it has those up to the playhead. */
const MAX_COLUMNS = 1000;

/**
 * Draws content inside parent for a moment, and returns its first svg with the page's colours.
 * @param {Element} parent
 * @param {Child} content
 * @param {string} background a token
 * @param {string} title
 */
function serialize(parent, content, background, title) {
  const box = parent.appendChild(document.createElement("div"));
  box.hidden = true;
  render(box, content);
  const svg = /** @type {SVGSVGElement} */ (box.querySelector("svg"));
  const create = (/** @type {string} */ tag) => document.createElementNS(svg.namespaceURI, tag);
  const floor = create("rect");
  for (const name of ["width", "height"]) floor.setAttribute(name, "100%");
  floor.setAttribute("fill", `var(--${background})`);
  svg.prepend(Object.assign(create("title"), { textContent: title }), floor);
  svg.setAttribute("viewBox", `0 0 ${svg.getAttribute("width")} ${svg.getAttribute("height")}`);
  svg.setAttribute("font-family", getComputedStyle(svg).fontFamily);
  svg.removeAttribute("aria-hidden");
  /** @type {Map<string, string>} */
  const colours = new Map();
  for (const name of ["fill", "stroke"]) {
    for (const shape of svg.querySelectorAll(`[${name}^="var("]`)) {
      const token = shape.getAttribute(name) ?? "";
      const colour = colours.get(token) ?? getComputedStyle(shape).getPropertyValue(name);
      colours.set(token, colour);
      shape.setAttribute(name, colour);
    }
  }
  box.remove();
  // A script's text may have control characters, which XML does not allow.
  return new window.XMLSerializer().serializeToString(svg)
    .replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, "\uFFFD");
}

/**
 * @param {Player} player
 * @param {Element} parent where the player's colours apply
 */
export function stageFile(player, parent) {
  const width = Math.max(STAGE_WIDTH, player.surfaces.stage.width);
  return serialize(parent, player.stagePicture(width, player.stage.height(width), true),
    "floor", player.playhead.told?.event.text ?? player.t("player.start"));
}

/**
 * Returns the whole timeline, wrapped into rows.
 * @param {Player} player
 * @param {Element} parent where the player's colours apply
 */
export function timelineFile(player, parent) {
  const { t, playhead: { recording, beats, count }, tracks: { actors }, limits } = player;
  const first = Math.max(limits.first, Math.min(count, limits.last) - MAX_COLUMNS);
  const last = Math.min(limits.last, first + MAX_COLUMNS);
  const width = TIMELINE_WIDTH;
  const height = Math.min(actors.length, MAX_LANES) * LANE_PITCH + 6;
  const indexes = Array.from({ length: last - first }, (_, i) => first + i);
  const rows = [];
  while (indexes.length > 0) {
    const columns = take(indexes, (index) => columnOf(recording, beats, index),
      width - leftOf(actors) - MARGIN);
    indexes.splice(0, columns.length);
    rows.push(stripView(player, { columns, width, height, count: last }));
  }
  const caption = t("player.excerpt", { first: Math.min(first + 1, last) - limits.first,
    last: last - limits.first, total: limits.last - limits.first });
  const top = (/** @type {number} */ row) => 32 + row * (height + ROW_GAP);
  return serialize(parent, h("svg", { width, height: top(rows.length) },
    label(caption, 13, 16, { anchor: "start", colour: "soft" }),
    rows.map((row, i) => h("g", { transform: `translate(0 ${top(i)})` }, row))),
  "sheet", t("player.timeline"));
}
