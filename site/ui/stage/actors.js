// Draws the actors: a card for each broker, and a circle with a few words for each client.

import { h } from "../dom.js";
import { chainView } from "./chain.js";
import { tileView } from "./clients.js";
import { trayView } from "./groups.js";
import { chip, chipOf, chipWidth, fitChip } from "./marks.js";
import { DASHED, glyph, label, rect } from "./shapes.js";
import { brokerStatus, clientStatus, wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Seat } from "./layout.js" */
/** @import { Moment } from "./moment.js" */

/** The events at a broker that its log shows well enough without a chip. */
const ON_LOG = ["append", "fsync", "high-watermark", "park"];
/** A lower head has one line of text. */
const TWO_LINES_FROM = 44;

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {Box} card
 */
export function brokerView(t, moment, id, card) {
  const { layout, cast, state } = moment;
  const { isCluster, isNarrow } = layout;
  const { up = true, isolated = false } = state.actors.get(id) ?? {};
  const role = moment.logs.find(({ row }) => row.broker === id)?.replica.role ?? "leader";
  const leads = isCluster && up && id === moment.leader && role === "leader";
  const isZombie = role === "zombie";
  const colour = !up ? "cut" : isZombie ? "differs" : leads || !isCluster ? "indigo" : "soft";
  const status = brokerStatus(t, moment, id);
  const left = card.x + (isNarrow ? 7 : 12);
  const room = layout.buttons - left - 2;
  const title = t("stage.broker", { name: cast.nameOf(id) });
  const mark = !up ? "cross" : leads || isZombie ? "elect" : isolated ? "isolate" : "";
  const middle = isCluster ? card.y + card.h / 2 : card.y + 27;
  return h("g", { "data-actor": id, "data-up": `${up}` },
    rect(card, 10, up ? "sheet" : "floor", !up || leads || isZombie ? colour : "hair",
      { "stroke-width": leads ? 2 : 1.3, ...!up && { "stroke-dasharray": "6 4" } }),
    isCluster ? [
      glyph("broker", left + 10, middle - 9, 26, colour),
      label(cast.nameOf(id), left + 27, middle - 9, { size: 18, weight: 700, anchor: "start" }),
      mark && glyph(mark, left + 53, middle - 10, 16, colour, leads ? colour : "none"),
      wordsView(status, left, middle + 15, "start", room),
    ] : layout.head < TWO_LINES_FROM && !isNarrow ? [
      glyph(up ? "broker" : "cross", left + 12, card.y + 22, 26, colour),
      label(title, left + 30, card.y + 22, { size: 15, weight: 700, anchor: "start" }),
      wordsView(status, card.x + card.w - 12, card.y + 22, "end", card.w - 136),
    ] : layout.head < TWO_LINES_FROM ? [
      glyph(up ? "broker" : "cross", left + 8, card.y + 14, 18, colour),
      label([title, status.text].filter(Boolean).join(" · "), left + 21, card.y + 14,
        { weight: 700, anchor: "start", colour: up ? "ink" : "cut", max: card.w - 34 }),
    ] : [
      glyph(up ? "broker" : "cross", left + 12, middle, 28, colour),
      label(measure(title, 15, 700) <= room - 30 ? title : cast.nameOf(id), left + 30, middle - 8,
        { size: 15, weight: 700, anchor: "start", max: room - 30 }),
      wordsView(status, left + 30, middle + 10, "start", room - 30),
      headView(t, moment, card),
    ]);
}

/**
 * Fills the rest of a lone broker's head: with what it has done in this step, or else with the
 * number of offsets out of view.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} card
 */
function headView(t, { event, layout, columns, recording, cast, count, leader }, card) {
  const [right, y] = [card.x + card.w - 12, card.y + 26];
  const room = right - layout.buttonsEnd - 6;
  if (room < 60) return null;
  const done = cast.recent(leader, count)
    .find(({ to, kind, step }) => to === null && step === event?.step && !ON_LOG.includes(kind));
  if (done) {
    const spec = fitChip(chipOf(done, recording), room);
    return chip(spec, right - chipWidth(spec) / 2, y);
  }
  return columns.first > 0 && layout.rows.length === 1 && label(
    t("stage.earlier", { n: columns.shown[0]?.from }), right, y,
    { colour: "soft", anchor: "end", max: room });
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {Seat} seat
 * @param {Record<string, string>} icons by name
 */
export function clientView(t, moment, id, seat, icons) {
  const { box, caption: text, tray, others = 0 } = seat;
  const { cast, layout: { isNarrow } } = moment;
  const { name = "", role = "producer" } = cast.actors.get(id) ?? {};
  const icon = cast.iconOf(id, icons);
  if (seat.hasChain) return chainView(t, moment, id, box, icon);
  if (!text) return tileView(t, moment, id, seat, icon);
  const r = box.w / 2;
  const [x, y] = [box.x + r, box.y + r];
  const isActive = id === moment.active;
  const isDown = moment.state.actors.get(id)?.up === false;
  const most = Math.floor((text.h - 16) / 15);
  const status = clientStatus(t, moment, id).slice(0, most);
  const showsRole = name !== role && status.length < (isNarrow ? 1 : most);
  const lines = showsRole
    ? [{ text: t(`stage.role.${role}`), colour: "soft", isStrong: false }, ...status] : status;
  const more = others > 0 ? ` +${others}` : "";
  const anchor = isNarrow ? "end" : "middle";
  const at = text.x + text.w / (isNarrow ? 1 : 2);
  const top = isNarrow ? y - 7.5 * lines.length : text.y + 9;
  return h("g", { "data-actor": id },
    rect(box, r, "sheet", isDown ? "cut" : isActive ? "indigo" : "hair",
      { "stroke-width": isActive ? 2 : 1.3, ...isDown && DASHED }),
    glyph(icon, x, y - 1, r * 1.3, "indigo"),
    label(cast.fit(name, text.w - measure(more, 15, 700), 15) + more, at, top,
      { size: 15, weight: 700, anchor, max: text.w }),
    lines.map((each, i) => wordsView(each, at, top + 16 + i * 15, anchor, text.w)),
    tray && trayView(t, moment, id, tray));
}

/**
 * Explains the looks of a record that last longer than the sentence about them.
 * @param {Translate} t
 * @param {Box} box
 * @param {boolean} isCluster
 */
export function legendView(t, { x, y, w }, isCluster) {
  const swatch = (/** @type {number} */ i) => ({ x, y: y + 3 + i * 19, w: 16, h: 11 });
  return [
    rect({ ...swatch(0), h: 9 }, 2, "tint-0", "soft"),
    rect({ x, y: y + 14, w: 16, h: 2 }, 1, "soft"),
    rect(swatch(1), 2, "tint-0", "soft", { "stroke-dasharray": "3 2" }),
    isCluster && [rect(swatch(2), 2, "sheet"), rect({ ...swatch(2), w: 4 }, 1, "tint-0"),
      rect(swatch(2), 2, "none", "soft")],
    ["disk", "cache", ...isCluster ? ["uncommitted"] : []].map((name, i) => label(
      t(`stage.legend.${name}`), x + 24, y + 9 + i * 19,
      { colour: "soft", anchor: "start", max: w - 24 })),
  ];
}
