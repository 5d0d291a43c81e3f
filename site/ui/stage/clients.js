// Draws the clients of a story with transactions: tiles that say what each believes and has read.

import { h } from "../dom.js";
import { around } from "./geometry.js";
import { lookOf, tile } from "./groups.js";
import { glyph, rect } from "./shapes.js";
import { clientStatus, say, strong } from "./status.js";

/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/** A narrower tile has no glyph. */
const GLYPH_FROM = 150;

/** @type {(t: Translate, moment: Moment, id: string) => (Words | false | undefined)[]} */
function producerLines(t, moment, id) {
  const producer = moment.state.producers.get(id);
  const usual = clientStatus(t, moment, id);
  if (!producer) return [{ text: t("stage.role.producer"), colour: "soft" }, ...usual];
  const { status, zombie, epoch, count: n, transactionalId } = producer;
  const short = t("stage.epoch", { epoch });
  const [last] = moment.cast.recent(id, moment.count, 1);
  return [
    epoch !== null && { text: `id ${transactionalId} · ${short}`, short, colour: "ink" },
    zombie && say(t, "txn.zombie", "cut"),
    say(t, `txn.${status}`, status === "fenced" || status === "failed" ? "cut"
      : status === "idle" ? "soft" : "indigo", { n }),
    ...last?.error && last.fate !== "dropped" ? [strong(last.label, "differs")]
      : usual.filter(({ colour }) => colour === "cut" || colour === "differs"),
  ];
}

/**
 * Reports whether a consumer has polled up to a record that an open transaction still holds back.
 * @param {Moment["state"]} state
 * @param {string} id
 */
export function isHeldBack({ assignments, replicas, copies, records }, id) {
  const own = [...assignments.values()]
    .filter(({ actor, position, heldAt }) => actor === id && position === heldAt);
  return own.length > 0 && [...copies.values()].some(({ record, replica, offset }) =>
    ["open", "behind-open"].includes(records.get(record)?.hidden?.code ?? "")
    && own.some(({ partition, position }) =>
      position === offset && partition === replicas.get(replica)?.partition));
}

/** @type {(t: Translate, moment: Moment, id: string) => (Words | false | undefined)[]} */
function consumerLines(t, moment, id) {
  const { state } = moment;
  const isolation = state.actors.get(id)?.isolation ?? "read_uncommitted";
  const usual = clientStatus(t, moment, id);
  return [
    { text: isolation, short: isolation.replace("read_", ""), colour: "ink" },
    isHeldBack(state, id) && say(t, "reader.held", "differs"),
    // A member's partitions matter less here than what it has read.
    ...usual.sort((a, b) => Number(!a.isStrong) - Number(!b.isStrong)),
  ];
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {{ tile: Box, others: number, icon: string }} seat
 */
export function busTileView(t, moment, id, { tile: box, others, icon }) {
  const { state, cast, layout } = moment;
  const isProducer = cast.producers.includes(id);
  const usual = lookOf(state, id);
  const look = usual === "plain" && state.producers.get(id)?.zombie ? "out" : usual;
  const lines = look === "unstarted" ? [] : look === "off" && !state.members.has(id)
    ? [say(t, "member.crashed", "soft")]
    : (isProducer ? producerLines : consumerLines)(t, moment, id).flatMap((each) => each || []);
  const corner = layout.bus?.hasButtons && state.members.has(id) ? "pause" : icon;
  return h("g", { "data-actor": id, "data-look": look, "opacity": look === "unstarted" && 0.5 },
    tile({ name: cast.nameOf(id), look, lines, more: others > 0 ? ` +${others}` : "",
      isActive: id === moment.active, isSteady: true,
      ...box.w >= GLYPH_FROM && corner === icon ? { icon } : { corner } }, box));
}

/**
 * Frames the two tiles of an application, with an arrow from its consumer to its producer.
 * @param {Box} consumer
 * @param {Box} producer
 */
export const applicationFrame = (consumer, producer) => [
  rect({ x: consumer.x - 1, y: consumer.y - 1, w: consumer.w + producer.w + 2, h: consumer.h + 2 },
    9, "none", "ink", { "stroke-width": 2 }),
  rect(around([producer.x, producer.y + producer.h + 2], 18, 12), 6, "ink"),
  glyph("onward", producer.x, producer.y + producer.h + 2, 12, "sheet"),
];

/** @param {Moment} moment */
export const applicationsView = ({ cast, seats }) => [...cast.applications].map((ids) => {
  const [consumer, producer] = ids.map((id) => seats.get(id)?.tile);
  return consumer && producer
    && h("g", { "data-application": cast.nameOf(ids[0]) }, applicationFrame(consumer, producer));
});
