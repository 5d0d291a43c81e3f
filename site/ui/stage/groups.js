// Draws the groups' boxes, the shape of a tile, and a lone consumer's lists.

import { h } from "../base/dom.js";
import { chip, chipWidth, fitChip, tintOf } from "./marks.js";
import { DASHED, DOTTED, glyph, label, rect } from "./shapes.js";
import { wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Cast } from "./cast.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Chip } from "./marks.js" */
/** @import { Moment } from "./moment.js" */

/** @type {Record<StoryTables["groups"]["state"], Chip["kind"]>} */
const STATES = { Empty: "note", PreparingRebalance: "waiting", CompletingRebalance: "waiting",
  Assigning: "waiting", Reconciling: "waiting", Stable: "ok" };

/** @satisfies {Record<string, [fill: string, outline: string, dashes: object, mark: string]>} */
const LOOKS = {
  plain: ["sheet", "line", {}, ""],
  idle: ["wash", "soft", {}, "minus"],
  waiting: ["sheet", "ink", DASHED, "wait"],
  frozen: ["indigo-bg", "indigo", {}, "freeze"],
  out: ["cut-bg", "cut", {}, "error"],
  off: ["floor", "soft", DOTTED, "cross"],
  unstarted: ["floor", "soft", DOTTED, ""],
};
/** The room of a record in a list, and of the heading over a column or before a line. */
const LIST = { w: 52, h: 23, head: 30, title: 84 };

/** @type {(t: Translate, state: StoryTables["groups"]["state"]) => Chip} */
export const stateChip = (t, state) =>
  ({ kind: STATES[state] ?? "note", label: t(`stage.group.${state}`) });

/**
 * The consumer protocol counts epochs instead of generations.
 * @param {Translate} t
 * @param {Pick<StoryTables["groups"], "generation" | "protocol">} group
 * @param {"short" | "long"} form
 */
export const generationText = (t, group, form) =>
  t(`stage.generation.${group.protocol === "consumer" ? "epoch" : form}`, group);

/**
 * Draws a group's box, with its name, generation and state at the top.
 * @param {Translate} t
 * @param {string} name
 * @param {Pick<StoryTables["groups"], "state" | "generation" | "lag"> | undefined} group
 * @param {Box} box
 * @param {Cast} [cast] whose other names it must not read like
 */
export function groupView(t, name, group, box, cast) {
  const isCompact = box.w < 160;
  const inset = box.w < 116 ? 5 : 8;
  const [left, right] = [box.x + inset, box.x + box.w - inset];
  const shows = (/** @type {string} */ detail) => cast?.uses.has(detail) ?? true;
  const generation = group && shows("generation")
    ? generationText(t, group, box.w < 190 ? "short" : "long") : "";
  const state = group && fitChip(stateChip(t, group.state), box.w - 2 * inset, 12);
  const detail = { colour: "soft", anchor: /** @type {const} */ ("end") };
  const max = right - left - measure(generation, 12, 400) - 4;
  return h("g", { "data-group": name, "data-state": group?.state },
    rect(box, 10, "none", "line", { "stroke-width": 1.3, "stroke-dasharray": "6 4" }),
    label([t("stage.group", { name }), cast?.fit(name, max) ?? name], left, box.y + 11,
      { weight: 700, anchor: "start", max }),
    label(generation, right, box.y + 11, detail),
    state && [chip(state, isCompact ? box.x + box.w / 2 : left + chipWidth(state, 12) / 2,
      box.y + 30, 12),
    !isCompact && shows("lag") && label(t("stage.lag", { n: group.lag }), right, box.y + 30,
      { ...detail, max: right - left - chipWidth(state, 12) - 4 })]);
}

/**
 * @typedef {object} Tile
 * @property {string} name
 * @property {Cast} [cast] whose other names it must not read like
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
  const isLarge = box.h >= 78 && box.w - reserved >= 170;
  const pitch = isLarge ? 17 : box.h >= 64 ? 15 : 14;
  const inset = isLarge ? 46 : 36;
  const padding = box.w >= 104 ? 7 : 5;
  const left = box.x + (icon ? inset : padding);
  const max = box.x + box.w - reserved - left - padding + 2;
  const most = Math.floor((box.h - (isLarge ? 26 : 19)) / pitch);
  const split = lines.flatMap((words) => words.split ?? words);
  const shown = split.length <= Math.min(most, lines.length + 1) ? split : lines.slice(0, most);
  const top = box.y + box.h / 2 - pitch / 2 * (isSteady ? most : shown.length) - 0.5;
  const small = icon ? "" : mark || corner;
  const size = isLarge ? 16 : icon ? 14 : 13;
  const colour = look === "plain" ? "indigo" : outline;
  const room = max - (small ? 14 : 0);
  const title = spec.cast?.fit(name, room - measure(more, size, 700), size) ?? name;
  return [
    rect(box, 8, fill, isActive ? colour : outline,
      { "stroke-width": isActive ? 2.2 : 1.2, ...dashes }),
    icon && glyph(mark || icon, box.x + inset / 2 + 1, box.y + box.h / 2,
      mark ? 20 : inset * 0.75, colour),
    small && glyph(small, box.x + box.w - 10, box.y + 10, 13, colour),
    label(title + more, left, top,
      { size, weight: 700, anchor: "start", colour: look === "off" ? "soft" : "ink", max: room }),
    shown.map((words, i) =>
      wordsView(words, left, top + 1 + (i + 1) * pitch, "start", max, isLarge ? 13 : 12)),
  ];
}

/**
 * Lists the newest records in the order of sending, and in that of processing: as two columns, or
 * in a low box as two lines. Those that have changed places have a heavy outline.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} box
 */
export function listsView(t, { state, recording, cast, count, reader }, { x, y, w, h: height }) {
  if (!cast.uses.has("process") || cast.uses.has("load")) return null;
  const isLow = w > 3 * height;
  const most = Math.floor(isLow ? (w - LIST.title) / LIST.w : (height - LIST.head) / LIST.h);
  const done = cast.recent(reader, count, 200).reverse()
    .flatMap(({ kind, records }) => kind === "process" ? records : []);
  const names = [cast.producers.length === 1 && cast.producers[0] || "", reader]
    .map((id) => cast.nameOf(id));
  const sent = [...state.records.keys()];
  const firsts = [...new Set(done)];
  const moved = sent.filter((id) => firsts.includes(id)).filter((id, i) => id !== firsts[i]);
  return Object.entries({ sent, done }).map(([list, records], side) => {
    const [name = "", verb] = [names[side], t(`stage.list.${list}`)];
    const [middle, level] = [x + w * (side + 0.5) / 2, y + (side + 0.5) * LIST.h];
    const shown = records.slice(-most);
    const isMarked = side > 0 && shown.some((id) => moved.includes(id));
    const chips = shown.map((id) => plate(state, recording, id, isMarked && moved.includes(id)));
    if (records.length > most) chips[0] = { kind: "note", label: `+${records.length - most + 1}` };
    const style = { colour: "soft", weight: 600, max: isLow ? LIST.title - 6 : w / 2 - 2 };
    const end = x + LIST.title + shown.length * LIST.w + 4;
    return h("g", { "data-list": list },
      isLow ? label([`${name} ${verb}`, verb], x, level, { ...style, anchor: "start" })
        : [label(name, middle, y + 8, style), label(`${verb} ↓`, middle, y + 22, style)],
      chips.map((spec, i) => isLow
        ? chip(fitChip(spec, LIST.w - 3, 12), x + LIST.title + (i + 0.5) * LIST.w, level, 12)
        : chip(fitChip(spec, w / 2 - 2, 12), middle, y + LIST.head + (i + 0.5) * LIST.h, 12)),
      isMarked && isLow && label([t("stage.list.moved"), ""], end, level,
        { weight: 700, anchor: "start", max: x + w - end }));
  });
}

/**
 * @type {(state: Moment["state"], recording: Moment["recording"], record: string,
 *   isMoved: boolean) => Chip}
 */
const plate = ({ records }, recording, record, isMoved) => ({ kind: isMoved ? "moved" : "append",
  label: records.get(record)?.name ?? "", tint: tintOf(recording, record) });
