// Draws the clients that are tiles, which say what each believes and has read.

import { h } from "../base/dom.js";
import { middleOf, rightOf } from "./geometry.js";
import { tile } from "./groups.js";
import { part } from "./parts.js";
import { glyph, rect } from "./shapes.js";
import { clientStatus, failure, say } from "./status.js";

/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Seat } from "./layout.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/** @type {(t: Translate, moment: Moment, id: string) => (Words | false | undefined)[]} */
function producerLines(t, moment, id) {
  const producer = moment.state.producers.get(id);
  const usual = clientStatus(t, moment, id);
  if (!producer) return [{ text: t("stage.role.producer"), short: "", colour: "soft" }, ...usual];
  const { status, zombie, epoch, count: n, transactionalId } = producer;
  const short = t("stage.epoch", { epoch });
  const known = moment.state.transactions.get(transactionalId);
  const isUnaware = status === "open" && !zombie && known?.state === "CompleteAbort"
    && known.epoch > Number(epoch);
  const [last] = moment.cast.recent(id, moment.count, 1);
  return [
    epoch !== null && moment.cast.uses.has("epochs")
      && { text: `id ${transactionalId} · ${short}`, short, colour: "ink" },
    zombie && say(t, "stage.txn.zombie", "cut"),
    say(t, `stage.txn.${isUnaware ? "unaware" : status}`,
      isUnaware || status === "fenced" || status === "failed" ? "cut" : status === "idle"
        ? "soft" : "indigo", { n }),
    ...last?.error && last.fate !== "dropped" ? [failure(last)]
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
    moment.cast.transactional.size === 0 // the short form would seem to be about offsets
      ? { text: isolation, short: t("stage.role.consumer"), colour: "soft" }
      : { text: isolation, short: isolation.replace("read_", ""), colour: "ink" },
    isHeldBack(state, id) && say(t, "stage.reader.held", "ink"),
    // A member's partitions matter less here than what it has read.
    ...usual.sort((a, b) => Number(!a.isStrong) - Number(!b.isStrong)),
  ];
}

/**
 * Returns the few things that matter now, however much room the tile has.
 * @type {(t: Translate, moment: Moment, id: string) => Words[]}
 */
function linesOf(t, moment, id) {
  const { state, cast } = moment;
  const actor = state.actors.get(id);
  if (!actor) return [];
  if (!cast.uses.has("transactions")) {
    return clientStatus(t, moment, id).slice(0, cast.uses.has("lesson") ? 2 : 3);
  }
  if (!actor.up && !state.members.has(id)) return [say(t, "stage.member.crashed", "soft")];
  const lines = (cast.producers.includes(id) ? producerLines : consumerLines)(t, moment, id);
  return lines.flatMap((each) => each || []);
}

/**
 * @param {Moment["state"]} state
 * @param {string} id
 */
function lookOf({ actors, members, producers }, id) {
  const { frozen, status } = members.get(id) ?? {};
  const actor = actors.get(id);
  if (!actor?.up) return actor ? "off" : "unstarted";
  if (producers.get(id)?.zombie) return "out";
  if (frozen) return "frozen";
  return status === "out" || status === "idle" || status === "waiting" ? status : "plain";
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {Seat} seat
 * @param {string} icon
 */
export function tileView(t, moment, id, seat, icon) {
  const { box, others, isSteady = false } = seat;
  const look = lookOf(moment.state, id);
  const button = moment.state.members.has(id) && seat.button;
  const icons = button === box ? { corner: "pause" } : seat.glyph === "corner" ? { corner: icon }
    : seat.glyph && { icon, reserved: button ? button.w + 3 : 0 };
  const { cast } = moment;
  const half = seat.glyph === "left" && [...cast.applications].flat().includes(id)
    ? ` ${t(cast.applications.has(id) ? "stage.half.reads" : "stage.half.writes")}` : "";
  // Without room for both words, the arrow from the reading half says whose writing half this is.
  const isJoined = !half && [...cast.applications]
    .some(([reader, writer]) => writer === id && moment.seats.get(reader)?.box.y === box.y);
  const name = isJoined ? t("stage.half.writes") : cast.nameOf(id);
  return h("g", { "data-actor": id, "data-look": look, "opacity": look === "unstarted" && 0.5 },
    part(moment.layout, id, tile, { name, cast, look, isSteady,
      lines: linesOf(t, moment, id), more: others ? ` +${others}` : half,
      isActive: id === moment.active, ...icons }, box));
}

/**
 * Joins the two tiles of an application, with an arrow from its consumer to its producer.
 * @param {Box} consumer
 * @param {Box} producer
 */
export function applicationFrame(consumer, producer) {
  const [x, y] = [rightOf(consumer), middleOf(consumer)];
  return [rect({ x, y: y - 12, w: producer.x - x, h: 24 }, 0, "indigo"),
    glyph("next", (x + producer.x) / 2, y, 14, "sheet")];
}

/** @param {Moment} moment in which the seats of an application may be side by side */
export const applicationsView = ({ cast, seats }) => [...cast.applications].map((ids) => {
  const [consumer, producer] = ids.map((id) => seats.get(id)?.box);
  return consumer && producer?.y === consumer.y && producer.x > consumer.x
    && h("g", { "data-application": cast.nameOf(ids[0]) }, applicationFrame(consumer, producer));
});
