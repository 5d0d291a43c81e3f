// The stage and the timeline as SVG files that need no style sheet. It uses no DOM, so that the
// page's downloads and `kaen-log render` write the same files.

import { h } from "../base/dom.js";
import { describe } from "../stage/describe.js";
import { label, measure, rect } from "../stage/marks.js";
import { stripView } from "./lanes.js";
import { MARGIN, columnOf, leftOf, take } from "./lanes-layout.js";

/** @import { Child, VNode } from "../base/dom.js" */
/** @import { Player } from "./player.js" */

/**
 * @typedef {Pick<Player, "t" | "playhead" | "picture" | "tracks" | "limits" | "selected">} Scene
 */
/**
 * What a page's picture inherits, and a file must state.
 * @typedef {object} Theme
 * @property {string} lang
 * @property {string} font the families that the labels were measured in
 * @property {(token: string) => string} colourOf
 */

/** About a README's column, in which wider pictures would have smaller text. */
export const WIDTH = 800;
const LANE_PITCH = 30;
const MAX_LANES = 16;
const ROW_GAP = 24;
/** The most events in a timeline. Of a longer story it has those up to the playhead. */
const MAX_COLUMNS = 1000;
/** The props that mean something only in a page. */
const OF_PAGE = /^(on|data-|class$|pointer-events$|lengthAdjust$)/;
/** @type {Record<string, string>} */
const ENTITIES = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "\n": "\n", "\t": " " };

/**
 * A script's text may have control characters, which XML does not allow.
 * @param {string} text
 */
const escape = (text) =>
  text.replace(/[&<>"\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, (found) => ENTITIES[found] ?? "\uFFFD");

/** @type {(node: VNode | string, theme: Theme) => string} */
function serialize(node, theme) {
  if (typeof node === "string") return escape(node);
  const { tag, props: { textLength, ...props }, children } = node;
  const content = children.map((child) => serialize(child, theme)).join("");
  if (!content && (tag === "g" || tag === "text")) return "";
  if (textLength) { // few programs but browsers know this attribute
    const scale = textLength / measure(children.join(""), props["font-size"], props["font-weight"]);
    props.transform = `translate(${props.x}) scale(${scale.toFixed(3)} 1)`;
    props.x = 0;
  }
  const attributes = Object.entries(props)
    .filter(([name, value]) => (value || value === 0) && !OF_PAGE.test(name))
    .map(([name, value]) => ` ${name}="${escape(String(value)
      .replace(/^var\(--(.+)\)$/, (_, token) => theme.colourOf(token)))}"`).join("");
  return `<${tag}${attributes}${content ? `>${content}</${tag}>` : "/>"}\n`;
}

/**
 * @param {Theme} theme
 * @param {{ width: number, height: number, title: string, lines: string[] }} about
 * @param {Child} content
 */
export const fileOf = (theme, { width, height, title, lines }, content) => serialize(
  h("svg", { "xmlns": "http://www.w3.org/2000/svg", width, height,
    "viewBox": `0 0 ${width} ${height}`, "role": "img", "lang": theme.lang,
    "xml:lang": theme.lang, "font-family": theme.font },
  h("title", null, title), h("desc", null, lines.join("\n")), content), theme);

/**
 * Returns the stage at the end of the current event.
 * @param {Scene} scene
 * @param {Theme} theme
 * @param {number} [shownWidth] of the stage in the page
 */
export function stageFile({ t, picture, playhead, selected }, theme, shownWidth = 0) {
  const { recording, time, keyEvent, told } = playhead;
  const width = Math.max(WIDTH, shownWidth);
  const height = Math.ceil(picture.height(width));
  const [svg] = /** @type {VNode[]} */ (picture.view(
    { width, height, time, keyEvent, selected, isCalm: true, isFile: true }).children);
  return fileOf(theme, { width, height, title: told?.event.text ?? t("player.start"),
    lines: describe(t, recording.stateAt(Math.ceil(time))) },
  [rect({ x: 0, y: 0, w: width, h: height }, 0, "floor"), svg?.children]);
}

/**
 * Returns the timeline within the scene's limits, wrapped into rows.
 * @param {Scene} scene
 * @param {Theme} theme
 */
export function timelineFile(scene, theme) {
  const { t, playhead: { recording, beats, count, told }, tracks: { actors }, limits } = scene;
  const first = Math.max(limits.first, Math.min(count, limits.last) - MAX_COLUMNS);
  const last = Math.min(limits.last, first + MAX_COLUMNS);
  const rowHeight = Math.min(actors.length, MAX_LANES) * LANE_PITCH + 6;
  const indexes = Array.from({ length: last - first }, (_, i) => first + i);
  const rows = [];
  do {
    const columns = take(indexes, (index) => columnOf(recording, beats, index),
      WIDTH - leftOf(actors) - MARGIN);
    indexes.splice(0, columns.length);
    rows.push(stripView(scene, { columns, width: WIDTH, height: rowHeight, count: last, told }));
  } while (indexes.length > 0);
  const caption = first === last ? t("player.start")
    : t("player.excerpt", { first: first + 1 - limits.first, last: last - limits.first,
      total: limits.last - limits.first });
  const top = (/** @type {number} */ row) => 32 + row * (rowHeight + ROW_GAP);
  const height = top(rows.length) - ROW_GAP + MARGIN;
  return fileOf(theme, { width: WIDTH, height, title: t("player.timeline"), lines: [caption] }, [
    rect({ x: 0, y: 0, w: WIDTH, h: height }, 0, "sheet"),
    label(caption, 13, 16, { anchor: "start", colour: "soft" }),
    rows.map((row, i) => h("g", { transform: `translate(0 ${top(i)})` },
      i > 0 && rect({ x: 0, y: -ROW_GAP / 2 - 5, w: WIDTH, h: 6 }, 0, "floor"), row))]);
}
