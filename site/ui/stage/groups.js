// Draws the groups' boxes, the shape of a tile, and a lone consumer's lists.

import { h } from "../dom.js";
import { chip, chipWidth, fitChip, tintOf } from "./marks.js";
import { DASHED, DOTTED, glyph, label, rect } from "./shapes.js";
import { wordsView } from "./status.js";
import { fit, measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Chip } from "./marks.js" */
/** @import { Moment } from "./moment.js" */

/** @type {Record<StoryTables["groups"]["state"], Chip["kind"]>} */
const STATES = { Empty: "note", PreparingRebalance: "waiting", CompletingRebalance: "waiting",
  Stable: "ok" };

/** @satisfies {Record<string, [fill: string, outline: string, dashes: object, mark: string]>} */
const LOOKS = {
  plain: ["sheet", "line", {}, ""],
  waiting: ["sheet", "ink", DASHED, "wait"],
  frozen: ["indigo-bg", "indigo", {}, "freeze"],
  out: ["cut-bg", "cut", {}, "error"],
  off: ["floor", "soft", DOTTED, "cross"],
  unstarted: ["floor", "soft", DOTTED, ""],
};
const LIST_PITCH = 23;

/** @type {(t: Translate, state: StoryTables["groups"]["state"]) => Chip} */
export const stateChip = (t, state) =>
  ({ kind: STATES[state] ?? "note", label: t(`stage.group.${state}`) });

/**
 * Draws a group's box, with its name, generation and state at the top.
 * @param {Translate} t
 * @param {string} name
 * @param {Pick<StoryTables["groups"], "state" | "generation" | "lag"> | undefined} group
 * @param {Box} box
 */
export function groupView(t, name, group, box) {
  const isCompact = box.w < 160;
  const inset = isCompact ? 5 : 8;
  const [left, right] = [box.x + inset, box.x + box.w - inset];
  const generation = group ? t(`stage.generation.${box.w < 200 ? "short" : "long"}`, group) : "";
  const state = group && fitChip(stateChip(t, group.state), box.w - 2 * inset, 12);
  const detail = { colour: "soft", anchor: /** @type {const} */ ("end") };
  return h("g", { "data-group": name, "data-state": group?.state },
    rect(box, 10, "none", "line", { "stroke-width": 1.3, "stroke-dasharray": "6 4" }),
    label(isCompact ? name : t("stage.group", { name }), left, box.y + 11,
      { weight: 700, anchor: "start", max: right - left - measure(generation, 12, 400) - 4 }),
    label(generation, right, box.y + 11, detail),
    state && [chip(state, isCompact ? box.x + box.w / 2 : left + chipWidth(state, 12) / 2,
      box.y + 30, 12),
    !isCompact && label(t("stage.lag", { n: group.lag }), right, box.y + 30,
      { ...detail, max: right - left - chipWidth(state, 12) - 4 })]);
}

/**
 * @typedef {object} Tile
 * @property {string} name
 * @property {keyof typeof LOOKS} look
 * @property {Words[]} lines the most important first
 * @property {string} [icon] at the left, until the look has a mark
 * @property {string} [corner] an icon at the top right
 * @property {string} [more] after the name
 * @property {boolean} [isActive]
 * @property {boolean} [isSteady] the name stays at the top, however few the lines
 * @property {number} [reserved] the room for a button at the right
 */

/**
 * @param {Tile} spec
 * @param {Box} box
 */
export function tile(spec, box) {
  const { name, look, lines, icon, corner, more = "", isActive, isSteady, reserved = 0 } = spec;
  const [fill, outline, dashes, mark] = LOOKS[look];
  const left = box.x + (icon ? 36 : 5);
  const max = box.x + box.w - reserved - left - 3;
  const most = Math.floor((box.h - 19) / 14);
  const shown = lines.slice(0, most);
  const top = box.y + box.h / 2 - 7 * (isSteady ? most : shown.length) - 0.5;
  const small = icon ? "" : mark || corner;
  const size = icon ? 14 : 13;
  const colour = look === "plain" ? "indigo" : outline;
  return [
    rect(box, 8, fill, isActive ? colour : outline,
      { "stroke-width": isActive ? 2.2 : 1.2, ...dashes }),
    icon && glyph(mark || icon, box.x + 19, box.y + box.h / 2, mark ? 20 : 27, colour),
    small && glyph(small, box.x + box.w - 10, box.y + 10, 13, colour),
    label(fit(name, max - (small ? 14 : 0) - measure(more, size, 700), size, 700) + more, left, top,
      { size, weight: 700, anchor: "start", colour: look === "off" ? "soft" : "ink" }),
    shown.map((words, i) => wordsView(words, left, top + 15 + i * 14, "start", max)),
  ];
}

/**
 * Lists the newest records in the order of sending, beside the order of processing.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} box
 */
export function listsView(t, { state, recording, cast, count, reader }, { x, y, w, h: height }) {
  const most = Math.floor((height - 18) / LIST_PITCH);
  const done = cast.recent(reader, count, 200).reverse()
    .flatMap(({ kind, records }) => kind === "process" ? records : []);
  return Object.entries({ sent: [...state.records.keys()], done }).map(([name, records], side) => {
    const middle = x + w * (side + 0.5) / 2;
    return h("g", { "data-list": name },
      label(t(`stage.list.${name}`), middle, y + 9, { colour: "soft", weight: 600, max: w / 2 }),
      records.slice(-most).map((record, i) => chip(fitChip({ kind: "append",
        label: state.records.get(record)?.name ?? "", tint: tintOf(recording, record) },
      w / 2 - 2, 12), middle, y + 29 + i * LIST_PITCH, 12)));
  });
}
