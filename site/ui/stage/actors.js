// Draws the actors: a card for each broker, and a circle with a few words for each client.

import { h } from "../base/dom.js";
import { brokerStatus } from "./broker-status.js";
import { tileView } from "./clients.js";
import { coordinatorOf, hostedCoordinator } from "./conditions.js";
import { middleOf } from "./geometry.js";
import { lazyExtras } from "./lazy-extras.js";
import { chip, chipForms, chipOf, chipWidth } from "./marks.js";
import { part } from "./parts.js";
import { DASHED, glyph, label, rect } from "./shapes.js";
import { clientStatus, coordinatorTag, wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Layout, Seat } from "./layout.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/** The events at a broker that its log shows well enough without a chip. */
const ON_LOG = ["append", "fsync", "high-watermark", "park"];
/** A lower head has one line of text. */
const TWO_LINES_FROM = 44;
/** So has a client's caption, and its glyph then has no circle. */
const ONE_LINE_BELOW = 30;
/** The lowest head that has room for a chip. */
const CHIP_FROM = 30;

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {Box} card
 */
export function brokerView(t, moment, id, card) {
  const { layout, cast, state } = moment;
  const { up = true, isolated = false } = state.actors.get(id) ?? {};
  const role = moment.logs.find(({ row }) => row.broker === id)?.replica.role ?? "leader";
  const leads = layout.isCluster && up && id === moment.leader && role === "leader";
  const isLow = layout.head < TWO_LINES_FROM;
  const hasHead = !layout.isCluster && (!isLow || layout.head >= CHIP_FROM && layout.isNarrow);
  const head = hasHead && headView(t, moment, card);
  const whole = brokerStatus(t, moment, id);
  // A low head has room for only one of the two.
  const status = head && isLow ? { ...whole, text: "", short: "" } : whole;
  const spec = { name: cast.nameOf(id), status, up, isolated, leads, isZombie: role === "zombie" };
  const titleWidth = layout.titleEnd - card.x;
  const tag = layout.isCluster && coordinatorOf(state) === id
    && coordinatorTag(t, [card.x + titleWidth / 2, card.y], titleWidth - 4);
  return h("g", { "data-actor": id, "data-up": `${up}` },
    part(layout, id, brokerCard, t, layout, spec, card), head, tag);
}

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {{ name: string, status: Words, up: boolean, isolated: boolean, leads: boolean,
 *   isZombie: boolean }} spec
 * @param {Box} card
 */
function brokerCard(t, layout, { name, status, up, isolated, leads, isZombie }, card) {
  const { isCluster, isNarrow } = layout;
  const size = isNarrow ? 15 : 17;
  const colour = !up ? status.colour
    : isZombie ? "differs" : leads || !isCluster ? "indigo" : "soft";
  const left = card.x + (isNarrow ? 7 : 12);
  const room = layout.titleEnd - left - 2;
  const title = t("stage.broker", { name });
  const mark = !up ? "cross" : leads || isZombie ? "elect" : isolated ? "isolate" : "";
  const middle = card.y + 27;
  return [
    rect(card, 10, up ? "sheet" : "floor", !up || leads || isZombie ? colour : "hair",
      { "stroke-width": leads ? 2 : 1.3, ...!up && { "stroke-dasharray": "6 4" } }),
    isCluster ? titleBesideLog(layout, { title, name, status, mark, colour, leads }, card)
    : layout.head < TWO_LINES_FROM && !isNarrow ? [
      glyph(up ? "broker" : "cross", left + 12, card.y + 22, 26, colour),
      label(title, left + 30, card.y + 22, { size: 15, weight: 700, anchor: "start" }),
      wordsView(status, card.x + card.w - 12, card.y + 22, "end", card.w - 136),
    ] : layout.head < TWO_LINES_FROM ? [
      glyph(up ? "broker" : "cross", left + 8, card.y + 14, 18, colour),
      label([title, status.text].filter(Boolean).join(" · "), left + 21, card.y + 14,
        { weight: 700, anchor: "start", colour: up ? "ink" : colour, max: card.w - 34 }),
    ] : [
      glyph(up ? "broker" : "cross", left + 12, middle, 28, colour),
      label([title, name], left + 30, middle - 8,
        { size, weight: 700, anchor: "start", max: room - 30 }),
      wordsView(status, left + 30, middle + 10, "start", room - 30),
    ]];
}

/**
 * Draws the title of one broker among several. A narrow stage has no room for both the word
 * "broker" and its glyph.
 * @param {Layout} layout
 * @param {{ title: string, name: string, status: Words, mark: string, colour: string,
 *   leads: boolean }} spec
 * @param {Box} card
 */
function titleBesideLog({ isNarrow, titleEnd, titleLift }, spec, card) {
  const { title, name, status, mark, colour, leads } = spec;
  const hasWord = titleEnd - card.x >= (isNarrow ? 100 : 130);
  const hasGlyph = !isNarrow || !hasWord;
  const left = card.x + (!isNarrow ? 12 : hasGlyph ? 7 : 10);
  const start = left + (hasGlyph ? 27 : 0);
  const size = hasGlyph ? 17 : 15;
  const max = Math.min(measure(hasWord ? title : name, size, 700), titleEnd - start - 21);
  const middle = middleOf(card) - titleLift;
  return [
    hasGlyph && glyph("broker", left + 10, middle - 9, 26, colour),
    label(hasWord ? [title, name] : name, start, middle - 9,
      { size, weight: 700, anchor: "start", max }),
    mark && glyph(mark, start + max + 11, middle - 10, 16, colour, leads ? colour : "none"),
    wordsView(status, left, middle + (hasGlyph ? 15 : 7), "start",
      titleEnd - left - (hasGlyph ? 2 : 7)),
  ];
}

/**
 * Fills the rest of a lone broker's head: with what it has done in this step, or else with the
 * number of offsets out of view.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} card
 */
function headView(t, moment, card) {
  const { event, layout, columns, recording, cast, count, leader, isOpening } = moment;
  const size = layout.head < TWO_LINES_FROM ? 12 : 13;
  const [right, y] = [card.x + card.w - 12, card.y + layout.head / 2 + 1];
  const room = right - layout.buttonsEnd - 6;
  if (room < 60) return null;
  // A recognised retry leaves no trace in the log, so it stays while a lesson points at it.
  const subject = moment.key?.kind === "duplicate" ? moment.key : event;
  const local = cast.recent(leader, count)
    .filter(({ to, step }) => to === null && step === subject?.step);
  const done = local.find(({ kind }) => !ON_LOG.includes(kind));
  // A refusal or a fault is over once the broker has appended again.
  const isOver = done && ["error", "fault"].includes(chipOf(done, recording).kind)
    && local.some(({ kind, index }) => kind === "append" && index > done.index);
  const isAboutEarlierRequest = done?.kind === "refuse" && subject?.kind === "produce"
    && subject.request === null;
  if (done && !isOver && !isAboutEarlierRequest && !isOpening) {
    const [spec] = chipForms(chipOf(done, recording), room, size);
    return spec && chip(spec, right - chipWidth(spec, size) / 2, y, size);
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
  const { box, face, caption, align = "middle", others = 0 } = seat;
  const { cast, layout, state } = moment;
  const { name = "", role = "producer" } = cast.actors.get(id) ?? {};
  const icon = cast.iconOf(id, icons);
  if (seat.hasChain) return lazyExtras.module?.chainView(t, moment, id, box, icon);
  if (!caption) return tileView(t, moment, id, seat, icon);
  const most = Math.max(Math.floor((caption.h - 16) / 15), 1);
  const all = clientStatus(t, moment, id);
  const split = all.flatMap((words) => !words.isFlag && words.split || words);
  const lines = split.length <= most ? split : all.slice(0, most);
  // A second kind of damage shares the only line, if it fits.
  const [first, second] = all;
  if (most === 1 && first && second?.colour === "cut") {
    lines[0] = { ...first, text: `${first.text} · ${second.text}`,
      short: [first.text, first.short ?? []].flat() };
  }
  const showsRole = name !== role && lines.length < (layout.isNarrow ? 1 : most);
  if (showsRole) lines.unshift({ text: t(`stage.role.${role}`), colour: "soft" });
  const more = others > 0 ? ` +${others}` : "";
  const room = caption.h < ONE_LINE_BELOW ? caption.w / 2 : caption.w;
  const title = cast.fit(name, room - measure(more, 15, 700), 15) + more;
  const look = { icon, isActive: id === moment.active, isDown: state.actors.get(id)?.up === false };
  return h("g", { "data-actor": id },
    face && rect(box, 10, "sheet", "hair", { "stroke-width": 1.3 }),
    part(layout, id, faceView, look, face ?? box),
    part(layout, `caption ${id}`, captionView, title, lines, caption, align));
}

/**
 * @param {{ icon: string, isActive: boolean, isDown: boolean }} look
 * @param {Box} box
 */
function faceView({ icon, isActive, isDown }, box) {
  const r = box.w / 2;
  const [x, y] = [box.x + r, box.y + r - 1];
  if (box.h < ONE_LINE_BELOW) return glyph(isDown ? "cross" : icon, x, y, box.w, "indigo");
  return [
    rect(box, r, "sheet", isDown ? "cut" : isActive ? "indigo" : "hair",
      { "stroke-width": isActive ? 2 : 1.3, ...isDown && DASHED }),
    glyph(icon, x, y, r * 1.3, "indigo"),
  ];
}

/**
 * Draws a client's name, with its status under it, or in a low box beside it.
 * @param {string} title
 * @param {Words[]} lines
 * @param {Box} box
 * @param {NonNullable<Seat["align"]>} anchor
 */
function captionView(title, lines, box, anchor) {
  const x = box.x + box.w * { start: 0, middle: 0.5, end: 1 }[anchor];
  const style = { size: 15, weight: 700, anchor, max: box.w };
  if (box.h < ONE_LINE_BELOW) {
    const indent = measure(title, 15, 700) + 8;
    return [label(title, x, middleOf(box), style),
      lines[0] && wordsView(lines[0], x + indent, middleOf(box) + 1, anchor, box.w - indent)];
  }
  const top = anchor === "middle" ? box.y + 9 : middleOf(box) - 7.5 * lines.length;
  return [label(title, x, top, style),
    lines.map((each, i) => wordsView(each, x, top + 16 + i * 15, anchor, box.w))];
}

/**
 * Draws the coordinator: its ledger if the box has room for an entry, or else only its name.
 * @param {Translate} t
 * @param {Moment} moment
 */
export function coordinatorView(t, moment) {
  const { layout: { coordinator: box }, cast, state, active } = moment;
  const hosted = hostedCoordinator(t, state);
  const { up = true } = hosted ?? state.actors.get(cast.coordinator) ?? {};
  const isActive = active === cast.coordinator;
  const hasRoom = box.h >= TWO_LINES_FROM;
  return h("g", { "data-actor": cast.coordinator, "data-up": `${up}` },
    rect(box, hasRoom ? 10 : 8, up ? "sheet" : "floor", !up ? "cut" : isActive ? "indigo" : "hair",
      { "stroke-width": isActive ? 2 : 1.3, ...!up && DASHED }),
    hasRoom ? lazyExtras.module?.ledgerView(t, moment, up) : nameView(t, box, up, hosted?.title));
}

/** @type {(t: Translate, box: Box, up: boolean, title?: string) => Child} */
function nameView(t, box, up, title) {
  const hasGlyph = box.w >= (title ? 136 : 120);
  const [x, y] = [box.x + box.w / 2 + (hasGlyph ? 10 : 0), box.y + box.h / 2];
  const plain = t(up || hasGlyph ? "stage.role.coordinator" : "stage.status.off");
  return [
    hasGlyph && glyph(up ? "coordinator" : "cross", box.x + 17, y, 18, up ? "indigo" : "cut"),
    label(title ? [title, plain] : plain, x, y,
      { weight: 700, colour: up ? "ink" : "cut", max: box.w - (hasGlyph ? 34 : 6) })];
}

/**
 * Explains the looks of a record that last longer than the sentence about them. A lesson explains
 * a hollow cell only while there is one.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} box
 */
export function legendView(t, { layout, cast: { uses }, logs }, box) {
  const hollow = logs.filter(({ copies }) => [...copies.values()]
    .some(({ committed, standing }) => !committed && standing !== "lost"));
  // A follower learns of a commit after its leader.
  const isNews = hollow.length > 0 && hollow.every(({ replica }) => replica.role === "in-sync");
  const names = uses.has("disk") ? ["disk", "cache"] : [];
  if (layout.isCluster && (hollow.length > 0 || !uses.has("lesson"))) {
    names.push(isNews ? "untold" : "uncommitted");
  }
  return part(layout, "legend", swatchesView, t, names, box);
}

/**
 * @param {Translate} t
 * @param {string[]} names
 * @param {Box} box
 */
function swatchesView(t, names, { x, y, w }) {
  return names.map((name, i) => {
    const swatch = { x, y: y + 3 + i * 19, w: 16, h: 11 };
    return [
      name === "disk" && [rect({ ...swatch, h: 9 }, 2, "tint-0", "soft"),
        rect({ ...swatch, y: swatch.y + 11, h: 2 }, 1, "soft")],
      name === "cache" && rect(swatch, 2, "tint-0", "soft", { "stroke-dasharray": "3 2" }),
      (name === "uncommitted" || name === "untold") && [rect(swatch, 2, "sheet"),
        rect({ ...swatch, w: 4 }, 1, "tint-0"), rect(swatch, 2, "none", "soft")],
      label(t(`stage.legend.${name}`), x + 24, swatch.y + 6,
        { colour: "soft", anchor: "start", max: w - 24 }),
    ];
  });
}
