// Inside a producer: its batches, oldest first, and the records for which it has no room.

import { h } from "../base/dom.js";
import { partsOf } from "../stage/cast.js";
import { grow, middleOf, rightOf } from "../stage/geometry.js";
import { tintOf } from "../stage/marks.js";
import { DASHED, glyph, label, rect } from "../stage/shapes.js";
import { measure } from "../stage/text.js";
import { indexOf } from "./long-moment.js";
import { longestWaitView } from "./longest-wait.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Box } from "../stage/geometry.js" */
/** @import { Moment } from "../stage/moment.js" */
/** @import { Translate } from "../types.js" */

/**
 * @typedef {object} Card
 * @property {keyof typeof LOOKS} state
 * @property {string[]} records the first few
 * @property {number} count
 * @property {string} text
 * @property {number} [filled] from 0 to 1
 */

const LOOKS = {
  "filling": { icon: "plus", colour: "ink", isDashed: true },
  "waiting": { icon: "wait", colour: "ink", isDashed: true },
  "in-flight": { icon: "producer", colour: "indigo", isDashed: false },
  "retrying": { icon: "restart", colour: "differs", isDashed: true },
  "blocked": { icon: "wait", colour: "cut", isDashed: true },
  "failed": { icon: "error", colour: "differs", isDashed: false },
};
const GAP = 5;
/** The room for a card's icon and margins, and for the count of cards that are left out. */
const [ICON, MORE] = [26, 34];
/** Cards may need this much more room than there is, since their labels can be condensed. */
const CROWDING = 1.12;
const MAX_NAMED = 4;
/** A panel below this height has its title beside the cards, in this width. */
const BESIDE = { h: 60, w: 236 };
/** A panel of this height stacks its cards, each of which is between two heights. */
const PILE = { from: 120, least: 42, most: 66 };

/** @type {(t: Translate, batch: StoryTables["outgoing"]) => Card} */
function batchCard(t, batch) {
  const { state, records, count, attempts, bytes, limit } = batch;
  const key = state === "in-flight" && attempts > 1 ? "resent" : state;
  return { state, records, count, text: t(`cluster.records.${key}`, batch),
    ...state === "filling" && { filled: bytes / limit } };
}

/**
 * Returns the cards of the records that are in no batch: the blocked, and the last that failed.
 * @type {(t: Translate, moment: Moment, sender: StoryTables["senders"]) => Card[]}
 */
function outsideCards(t, moment, { actor, blocked, full }) {
  const { state: { records, totals }, recording, isExcerpt } = moment;
  /** @type {Card[]} */
  const cards = [];
  if (blocked > 0) {
    const from = records.size - blocked;
    const named = indexOf(recording).records.slice(from, from + MAX_NAMED).filter((id) => {
      const record = records.get(id);
      return record?.producer === actor && !record.partition && !record.exception;
    });
    cards.push({ state: full ? "blocked" : "waiting", records: named, count: blocked,
      text: t(full ? "cluster.records.blocked" : "cluster.records.handed") });
  }
  const id = totals.get("all")?.failedRecord ?? "";
  const { producer, exception = "", completedMs } = records.get(id) ?? {};
  // Among single sends, a failure makes way for the next send or callback.
  const isOld = !isExcerpt && [...records.values()].some((record) => record.producer === actor
    && Number(record.completedMs ?? record.timeMs) > Number(completedMs));
  if (producer === actor && !isOld) {
    cards.push({ state: "failed", records: [id], count: 1, text: exception });
  }
  return cards;
}

/**
 * Returns the plates of as many of a card's records as fit, and one that counts the others.
 * @param {Moment} moment
 * @param {Card} card
 * @param {number} room
 */
function platesOf({ state, recording }, { records, count }, room, size = 12) {
  /** @param {string} text */
  const plate = (text, tint = "none") =>
    ({ text, tint, w: Math.min(measure(text, size) + (size > 12 ? 18 : 10), 80) });
  const named = records.slice(0, MAX_NAMED)
    .map((id) => plate(partsOf(state.records.get(id) ?? {})[1], tintOf(recording, id)));
  for (; named.length > 0; named.pop()) {
    const all = count > named.length ? [...named, plate(`+${count - named.length}`)] : named;
    if (widthOf(all) <= room) return all;
  }
  return [plate(`× ${count}`)];
}

/** @param {{ w: number }[]} parts */
const widthOf = (parts) => parts.reduce((sum, { w }) => sum + w, 0);

/**
 * @param {Moment} moment
 * @param {Card} card
 * @param {Box} box
 */
function cardView(moment, card, box) {
  const { icon, colour, isDashed } = LOOKS[card.state];
  const plateHeight = box.h - 24;
  const size = plateHeight >= 28 ? 15 : 12;
  const foot = box.y + box.h - 10;
  const plates = platesOf(moment, card, box.w - 6, size);
  return h("g", { "data-batch": card.state },
    rect(box, 6, "sheet"),
    card.filled !== undefined && rect({ ...box, w: box.w * card.filled }, 6, "indigo-bg"),
    rect(box, 6, "none", colour, { "stroke-width": 1.3, ...isDashed && DASHED }),
    plates.map(({ text, tint, w }, i) => {
      const x = box.x + 4 + widthOf(plates.slice(0, i));
      return [rect({ x, y: box.y + 4, w: w - 2, h: plateHeight }, 4, tint),
        label(text, x + w / 2 - 1, box.y + 4 + plateHeight / 2, { size, weight: 600, max: w - 6 })];
    }),
    glyph(icon, box.x + 11, foot, 12, colour),
    label([card.text, card.text.replace(/Exception$/, "")], box.x + 20, foot,
      { colour, weight: 600, anchor: "start", max: box.w - 22 }));
}

/**
 * Draws as many of the oldest batches as fit beside the other cards.
 * @param {Moment} moment
 * @param {Card[]} batches
 * @param {Card[]} others
 * @param {Box} box
 */
function rowView(moment, batches, others, box) {
  /** @param {Card} card */
  const sized = (card) => ({ card,
    w: GAP + Math.max(measure(card.text) + ICON, widthOf(platesOf(moment, card, 180)) + 7) });
  const [first, last] = [batches.slice(0, box.w / 60).map(sized), others.map(sized)];
  const room = () => box.w + GAP - (first.length < batches.length ? MORE : 0);
  while (first.length > 0 && widthOf([...first, ...last]) > room() * CROWDING) first.pop();
  const scale = Math.min(room() / widthOf([...first, ...last]), 1);
  /** @type {(cards: typeof first, left: number) => import("../base/dom.js").VNode[]} */
  const draw = (cards, left) => cards.map(({ card, w }, i) => cardView(moment, card,
    { ...box, x: left + scale * widthOf(cards.slice(0, i)), w: scale * w - GAP }));
  return [draw(first, box.x),
    first.length < batches.length && label(`+${batches.length - first.length}`,
      box.x + scale * widthOf(first), box.y + box.h / 2,
      { weight: 700, anchor: "start", max: MORE - 2 }),
    draw(last, rightOf(box) + GAP - scale * widthOf(last))];
}

/**
 * Piles the cards up from the bottom, the oldest first. Batches that do not fit are counted.
 * @param {Moment} moment
 * @param {Card[]} batches
 * @param {Card[]} others
 * @param {Box} box
 */
function pileView(moment, batches, others, box, most = PILE.most) {
  const places = Math.floor((box.h + GAP) / (PILE.least + GAP));
  const fitsAll = batches.length + others.length <= places;
  const shown = fitsAll ? batches : batches.slice(0, Math.max(places - others.length - 1, 0));
  const pile = [...shown, ...fitsAll ? [] : [null], ...others];
  const pitch = Math.min((box.h + GAP) / pile.length, most + GAP);
  return pile.map((card, i) => {
    const place = { ...box, y: box.y + box.h + GAP - (i + 1) * pitch, h: pitch - GAP };
    return card ? cardView(moment, card, place)
      : label(`+${batches.length - shown.length}`, box.x + box.w / 2, middleOf(place),
        { size: 15, weight: 700 });
  });
}

/**
 * Draws the producer that was active last, with its batches for the partitions on the stage.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} panel
 */
export function bufferView(t, moment, panel) {
  const { state, cast, logs } = moment;
  const sender = state.senders.get(moment.newest([...state.senders.keys()]));
  if (!sender) return null;
  const batches = [...state.outgoing.values()].filter(({ actor, partition }) =>
    actor === sender.actor && logs.some(({ replica }) => replica.partition === partition))
    .sort((a, b) => a.number - b.number).map((batch) => batchCard(t, batch));
  const others = outsideCards(t, moment, sender);
  const [x, side] = [panel.x + 8, panel.h < BESIDE.h ? BESIDE.w : 0];
  const row = { x: x + side, y: panel.y + (side ? 3 : 24), w: panel.w - 16 - side, h: 42 };
  const settings = t(sender.idempotent ? "cluster.records.idempotent" : "cluster.records.plain",
    sender);
  const title = t("cluster.records.title", { name: cast.fit(cast.nameOf(sender.actor), 70) });
  const percent = Math.floor(100 * sender.bufferBytes / sender.bufferLimit);
  const level = sender.full ? t("cluster.records.full") : `${percent}%`;
  const short = t("cluster.records.title.short");
  const titles = !sender.full && percent === 0 ? [title, short]
    : [`${title}: ${level} ${t("cluster.records.bytes", sender)}`, `${title}: ${level}`,
      `${short}: ${level}`];
  const isEmpty = batches.length + others.length === 0;
  const colour = sender.full ? "cut" : "ink";
  const emptyView = (/** @type {Box} */ box) => longestWaitView(t, moment, sender.actor, box)
    ?? label(t("cluster.records.empty"), box.x + box.w / 2, middleOf(box), { colour: "soft" });
  if (panel.h >= PILE.from) {
    const well = { x, y: panel.y + 40, w: row.w, h: panel.h - 48 };
    // The batches of a full buffer fill it, and the records that it has no room for lie under it.
    const below = others.length * PILE.most;
    const isFull = (sender.full || percent === 100) && well.h - below >= PILE.most;
    if (isFull) well.h -= below;
    return h("g", { "data-panel": "buffer" },
      label(settings, x, panel.y + 8, { colour: "soft", anchor: "start", max: well.w }),
      label(titles, x, panel.y + 28,
        { size: 13, weight: 700, anchor: "start", colour, max: well.w }),
      rect(well, 8, "floor"),
      isFull ? [
        pileView(moment, batches.map((card) => ({ filled: 1, ...card })), [], grow(well, -4),
          well.h),
        below > 0
          && pileView(moment, [], others, grow({ ...well, y: well.y + well.h + 4, h: below }, -4))]
        : isEmpty ? emptyView(well) : pileView(moment, batches, others, grow(well, -4)));
  }
  return h("g", { "data-panel": "buffer" },
    !moment.layout.buffer && rect(panel, 10, "sheet", "hair", { "stroke-width": 1.3 }),
    label(titles, x, panel.y + 12, { weight: 700, anchor: "start", colour,
      max: (side || row.w - measure(settings, 12, 400)) - 10 }),
    side ? label(settings, x, panel.y + 32, { colour: "soft", anchor: "start" })
      : label(settings, rightOf(row), panel.y + 12, { colour: "soft", anchor: "end" }),
    isEmpty ? emptyView(row) : rowView(moment, batches, others, row));
}
