// A producer's card, with the way from a key to its partition: hash, remainder, partition. One key
// runs down the card. Several keys, and any on a narrow stage, have a line each.

import { h } from "../base/dom.js";
import { nextEvent, rowSetBy } from "./ahead.js";
import { around, clamp, curve, middleOf, mix, rightOf } from "./geometry.js";
import { CHAIN } from "./layout.js";
import { tintOf } from "./marks.js";
import { DASHED, arrow, glyph, label, line, rect } from "./shapes.js";
import { clientStatus, wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Child } from "../base/dom.js" */
/** @import { Event, State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/** @typedef {{ text: string, fill: string, stroke?: string, colour?: string }} Link */
/**
 * @typedef {object} Chain
 * @property {Link} key
 * @property {Link} hash or else how the partition was chosen
 * @property {Link | null} remainder
 * @property {Link} result
 * @property {string} [value] of the send's only record
 * @property {string} [partition] once it is known
 * @property {{ count: number, remainder: Link, result: Link } | null} [before]
 */
/** @typedef {{ shapes: Child, ends: Point[] }} Drawn each chain's wire starts at its end */

/** @type {(text: string) => Link} */
const hollow = (text) => ({ text, fill: "sheet", stroke: "line" });
/** @type {(text: string) => Link} */
const number = (text) => ({ text, fill: "floor" });
/** @type {(text: string) => Link} */
export const chosen = (text) => ({ text, fill: "indigo-bg", stroke: "indigo", colour: "indigo" });
/** @type {(t: Translate, key: string | null, tint: string) => Link} */
const keyLink = (t, key, tint) => key === null ? hollow(t("stage.chain.keyless"))
  : { text: key || '""', fill: tint, stroke: "soft" };
/** @type {(text: string) => Chain} */
const unknown = (text) =>
  ({ key: hollow(text), hash: hollow(text), remainder: hollow(text), result: hollow(text) });

/**
 * @param {Link} link
 * @param {Box} box
 * @param {string} [above]
 */
export function linkView({ text, fill, stroke, colour = "ink" }, box, above) {
  const [x, y] = [box.x + box.w / 2, middleOf(box)];
  const size = [14, 13].find((each) => measure(text, each) <= box.w - 10) ?? 12;
  return [rect(box, 6, fill, stroke, stroke === "line" ? DASHED : {}),
    above && label(above, x, y - 8, { colour: "soft", max: box.w }),
    label(text, x, y + (above ? 7 : 0), { size, colour, max: box.w - 2,
      weight: measure(text) <= box.w - 4 ? 600 : 400 })];
}

/**
 * Returns a send's chains. Its records are not in the state until it arrives.
 * @type {(t: Translate, moment: Moment, send: Event, isAsked: boolean) => Chain[]}
 */
function chainsOf(t, { state, recording }, send, isAsked) {
  const indexOf = (/** @type {string} */ id) => `${state.partitions.get(id)?.index}`;
  const faded = (/** @type {string} */ text) =>
    ({ text, fill: "sheet", stroke: "hair", colour: "soft" });
  return rowSetBy(send, "placements")?.keys.map(({ record, by, hash, partition, before }) => {
    const { key, value } = /** @type {StoryTables["records"]} */ (
      send.changes.find(({ table, id }) => table === "records" && id === record)?.set ?? {});
    return {
      ...isAsked ? unknown("?") : { partition, result: chosen(`P${indexOf(partition)}`),
        hash: number(by === "hash" ? `${hash}` : t(`stage.chain.by.${by}`)),
        remainder: number(indexOf(partition)) },
      ...by !== "hash" && { remainder: null },
      key: keyLink(t, key, tintOf(recording, record)),
      value: send.records.length === 1 && value || "",
      before: before && { count: before.count, remainder: faded(indexOf(before.partition)),
        result: faded(`P${indexOf(before.partition)}`) },
    };
  }) ?? [];
}

/**
 * Returns a blank chain, unless the producer has sent to the only partition that there is.
 * @type {(t: Translate, moment: Moment, id: string) => Chain}
 */
function chainWithoutChoice(t, { state, recording }, id) {
  const [record, last] = [...state.records].findLast(([, { producer }]) => producer === id) ?? [];
  if (!last || state.partitions.size > 1) return unknown("");
  return { key: keyLink(t, last.key, tintOf(recording, record)), remainder: null,
    hash: number(t("stage.chain.only")), result: chosen("P0"), partition: last.partition };
}

/**
 * After the topic has grown, the chain forks under the hash.
 * @type {(t: Translate, chain: Chain, mod: string, card: Box) => Drawn}
 */
function downView(t, { key, hash, remainder, result, value, before }, mod, card) {
  const w = card.w - 108;
  const [left, x] = [card.x + 12, rightOf(card) - 10 - w / 2];
  const level = (/** @type {number} */ i) => mix(card.y + 66, card.y + card.h - CHAIN.port, i / 3);
  const [shift, small, tall] = before ? [w / 4 + 1, w / 2 - 4, 36] : [0, 56, 30];
  /** @type {(link: Link, at: number, from: number, to: number, above?: string) => Child} */
  const step = (link, at, from, to, above) => [
    arrow([[at, level(from) + (from > 1 ? tall : 30) / 2 + 2], [at, level(to) - tall / 2 - 2]],
      "line"),
    linkView(link, around([at, level(to)], small, tall), before ? above : "")];
  /** @type {(i: number, name: string, more?: string) => Child} */
  const caption = (i, name, more) => [
    label(name, left, level(i) - (more ? 7 : 0), { size: 13, weight: 700, anchor: "start" }),
    more && label(more, left, level(i) + 9, { colour: "soft", anchor: "start", max: 84 })];
  const middle = remainder ? 1 : 1.5;
  return { ends: [[x + shift + small / 2, level(3)]], shapes: [
    caption(0, "key", value && t("stage.chain.of", { value })),
    linkView(key, around([x, level(0)], clamp(measure(key.text, 14) + 16, 80, w), 30)),
    arrow([[x, level(0) + 17], [x, level(middle) - 17]], "line"),
    linkView(hash, around([x, level(middle)], w, 30)),
    remainder && [caption(1, "hash"), caption(2, before ? "mod" : mod, t("stage.chain.remainder")),
      step(remainder, x + shift, 1, 2, mod)],
    caption(3, "partition"),
    step(result, x + shift, remainder ? 2 : middle, 3, t("stage.chain.now")),
    before && [step(before.remainder, x - shift, 1, 2, `mod ${before.count}`),
      step(before.result, x - shift, 2, 3, t("stage.chain.before"))],
  ] };
}

/**
 * In a tight card the remainder has no box of its own. After the topic has grown, a lone key has
 * its old partition on the first line, and its new one on the second.
 * @type {(t: Translate, chains: Chain[], mod: string, box: Box, pitch: number) => Drawn}
 */
function acrossView(t, chains, mod, box, pitch) {
  const isTight = box.w < 260;
  const widths = [clamp(box.w * 0.24, 56, 150), clamp(box.w * 0.29, 86, 120), isTight ? 0 : 34, 34];
  const gap = (box.w - widths.reduce((a, b) => a + b)) / (isTight ? 2 : 3);
  /** @type {(column: number, row: number) => Box} */
  const at = (column, row) => ({ y: box.y + row * pitch, w: widths[column] ?? 0, h: 26,
    x: widths.slice(0, column).reduce((x, w) => x + (w && w + gap), box.x) });
  /** @type {(links: (Link | null)[], row: number) => Child} */
  const lineView = (links, row) => links
    .flatMap((link, i) => link && widths[i] ? { link, to: at(i, row) } : [])
    .map(({ link, to }, i, all) => [linkView(link, to), i > 0 && arrow(
      [[rightOf(all[i - 1]?.to ?? to) + 1, middleOf(to)], [to.x - 1, middleOf(to)]], "line")]);
  const only = chains.length === 1 ? chains[0] : undefined;
  const before = only?.before;
  const first = before ? `mod ${before.count}` : mod;
  const names = !chains.some(({ remainder }) => remainder) ? ["key", "", "", "partition"]
    : ["key", "hash", ...isTight ? ["", first] : [first, gap < 28 ? "" : "partition"]];
  return { ends: chains.map((_, i) => [rightOf(box), middleOf(at(3, before ? 1 : i))]), shapes: [
    names.map((name, i) => label(name,
      Math.min(at(i, 0).x + at(i, 0).w / 2, rightOf(box) + 1 - measure(name, 12, 400) / 2),
      box.y - 10, { colour: "soft" })),
    chains.map((chain) => ({ ...chain, ...before }))
      .map(({ key, hash, remainder, result }, i) => lineView([key, hash, remainder, result], i)),
    before && [lineView([null, null, only.remainder, only.result], 1),
      label(`${t("stage.chain.now")} ${mod}`, at(2, 1).x - 8, middleOf(at(2, 1)),
        { colour: "indigo", weight: 700, anchor: "end" })],
  ] };
}

/**
 * Draws the card, and its wires to the partitions. During a guess it has the coming send's keys.
 * @type {(t: Translate, moment: Moment, id: string, card: Box, icon: string) => Child}
 */
export function chainView(t, moment, id, card, icon) {
  const { cast, state, logs, leader, event, layout: { isNarrow, area } } = moment;
  const coming = moment.isGuessing ? nextEvent(moment) : undefined;
  const send = [coming, ...cast.recent(id, (event?.index ?? -1) + 1)]
    .find((each) => rowSetBy(each, "placements"));
  const isAsked = send !== undefined && send === coming;
  const { count = cast.topics.size > 1 ? "N" : state.partitions.size, total = 0, actor = id } =
    rowSetBy(send, "placements") ?? {};
  const chains = send ? chainsOf(t, moment, send, isAsked)
    .slice(0, isNarrow ? CHAIN.most : Math.floor((card.h - 60) / 38))
    : [chainWithoutChoice(t, moment, id)];
  const inner = { ...card, x: card.x + 8, y: card.y + (isNarrow ? CHAIN.head : 66),
    w: card.w - 16 };
  const { shapes, ends } = !isNarrow && chains.length === 1 && chains[0]
    ? downView(t, chains[0], `mod ${count}`, card)
    : acrossView(t, chains, `mod ${count}`, inner,
      isNarrow ? CHAIN.line : Math.min((card.h - 60) / chains.length, 64));

  /** @type {(log: Moment["logs"][number], end: Point) => Point[]} */
  const wire = ({ row, replica }, end) => isNarrow
    ? [[end[0] - 17, ends.at(-1)?.[1] ?? 0], ...moment.route(id, leader, replica.partition) ?? []]
    : [end, ...curve([rightOf(card), end[1]], [area.x - 8, middleOf(row)]),
      [area.x, middleOf(row)]];
  const [size, y] = isNarrow ? [13, card.y + 14] : [15, card.y + 24];
  const name = cast.fit(cast.nameOf(actor), card.w / 3, size);
  const left = card.x + (isNarrow ? 28 : 42);
  const trouble = !isAsked && clientStatus(t, moment, id)
    .find(({ isStrong, colour }) => isStrong && colour !== "same");
  const words = trouble || (total > chains.length
    ? { text: t("stage.chain.more", { n: chains.length, total }), colour: "ink" }
    : { text: t("stage.chain.picks"), short: t("stage.role.producer"), colour: "soft" });
  return h("g", { "data-actor": id, "data-look": "chain" },
    rect(card, 10, "sheet", "hair", { "stroke-width": 1.3 }),
    glyph(icon, left - size, y, isNarrow ? 18 : 26, "indigo"),
    label(name, left + 2, y, { size, weight: 700, anchor: "start" }),
    wordsView(words, rightOf(card) - 10, y, "end",
      rightOf(card) - left - measure(name, size, 700) - 18),
    (isNarrow || isAsked || ends.length === 1) && ends.slice(0, isNarrow ? 1 : undefined)
      .map((end) => logs.map((log) =>
        line(wire(log, end), isAsked ? "line" : "hair", 1.5, isAsked ? DASHED : {}))),
    ends.map((end, i) => logs.map((log) => log.replica.partition === chains[i]?.partition
      && h("g", { "data-wire": `${id} ${log.replica.partition}` },
        arrow(wire(log, end), "indigo", 2.5)))),
    shapes);
}

/** @type {(t: Translate, state: State) => string[]} */
export const describePlacements = (t, { placements, records, actors, partitions }) =>
  [...placements.values()].flatMap(({ actor, count, keys }) => keys.map((each) =>
    t(`stage.say.placed.${each.by}`, { ...records.get(each.record), ...each, count,
      producer: actors.get(actor)?.name, index: partitions.get(each.partition)?.index })
    + (each.before ? ` ${t("stage.say.placed.before", each.before)}` : "")));
