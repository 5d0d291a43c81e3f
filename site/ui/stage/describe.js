// The state as sentences, for those who cannot see the stage.

import { troublesOf } from "./broker-status.js";
import { describePlacements } from "./chain.js";
import { isHeldBack } from "./clients.js";
import { describeCoordinator, hindranceOf } from "./conditions.js";
import { unreadOf } from "./overview.js";
import { describeLookups } from "./lookup.js";
import { missedBy } from "./missed.js";
import { describeFetches } from "./sizes.js";
import { isSentAgain, standingWord } from "./status.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/** Only the newest records of a long log are listed. */
const MAX_RECORDS = 20;

/**
 * Lists the records that each consumer holds, or has skipped.
 * @type {(t: Translate, state: State, field: "polled" | "skipped") => string[]}
 */
function describeReads(t, state, field) {
  const { actors, reads, records } = state;
  const marked = [...reads.values()].filter((read) => read[field]);
  return [...actors].flatMap(([id, { name, role }]) => {
    const own = [...marked.filter(({ actor }) => actor === id).map(({ record }) => record),
      ...field === "skipped" && role === "consumer" ? missedBy(state, id) : []].slice(-MAX_RECORDS);
    const list = own.map((record) => records.get(record)?.name).join(", ");
    return own.length > 0 ? t(`stage.say.${field}`, { name, list }) : [];
  });
}

/**
 * @param {Translate} t
 * @param {State} state
 * @param {StoryTables["copies"]} copy
 * @param {StoryTables["copies"][]} copies of its log
 */
function describeCopy(t, state, copy, copies) {
  const { records, actors } = state;
  const { record, offset, standing, committed, duplicate, outcome } = copy;
  const { marker, producer = "" } = records.get(record) ?? {};
  const isIntact = standing === "synced" || standing === "cached";
  const marks = [standing !== "synced" && standingWord(t, state, copy),
    isIntact && !committed && t("stage.legend.uncommitted"),
    duplicate && t("stage.cell.duplicate"), marker && t("stage.say.marker"),
    isSentAgain(state, copy, copies) && t("stage.cell.resent"),
    outcome && t(`stage.say.outcome.${outcome}`),
    (marker || outcome) && t("stage.say.owner", { name: actors.get(producer)?.name }),
  ].filter(Boolean).join(", ");
  return `${offset} ${records.get(record)?.name}${marks && ` (${marks})`}`;
}

/**
 * @param {Translate} t
 * @param {State} state
 * @param {string} id of a replica
 * @param {StoryTables["replicas"]} replica
 */
function describeLog(t, state, id, replica) {
  const { name = "", up = true, isolated = false } = state.actors.get(replica.actor) ?? {};
  const { leader, isr = [], epoch } = state.partitions.get(replica.partition) ?? {};
  const troubles = troublesOf(t, state, replica)?.text;
  const status = [!up && !troubles && t("stage.status.off"), isolated && t("stage.status.isolated"),
    troubles ?? (leader === replica.actor ? t("stage.leader.long", { epoch })
      : isr.includes(replica.actor) ? t("stage.follower.long") : t("stage.status.lagging"))];
  const copies = [...state.copies.values()].filter((copy) => copy.replica === id)
    .sort((a, b) => Number(a.offset) - Number(b.offset));
  const listed = copies.slice(-MAX_RECORDS).map((copy) => describeCopy(t, state, copy, copies));
  const segments = [...state.segments.values()].filter((segment) => segment.replica === id);
  const windows = [...state.windows.values()].filter((window) => window.replica === id);
  return [
    t("stage.say.log", { ...replica, name, status: status.filter(Boolean).join(", ") }),
    replica.lastStable !== undefined && t("stage.say.stable", replica),
    copies.length > 0 && t("stage.say.records",
      { list: [...copies.length > listed.length ? ["…"] : [], ...listed].join("; ") }),
    segments.length > 1 && t("stage.say.segments",
      { list: segments.slice(-MAX_RECORDS).map(({ baseOffset }) => baseOffset).join(", ") }),
    ...windows.map(({ producerId, batches }) => t("stage.say.window", { producerId,
      list: batches.map(({ firstSeq, lastSeq }) =>
        [...new Set([firstSeq, lastSeq])].join("..")).join(", ") })),
  ].filter(Boolean).join(" ");
}

/**
 * @param {Translate} t
 * @param {State} state
 */
function describeTransactions(t, state) {
  const nameOf = (/** @type {string} */ id) => state.actors.get(id)?.name ?? "";
  const recordOf = (/** @type {string} */ id) => state.records.get(id)?.name ?? "";
  return [
    ...[...state.transactions].map(([id, row]) => {
      const logs = [...row.partitions, ...row.offsets === "none" ? [] : [t("stage.offsets")]];
      const marked = [...row.marked, ...row.offsets === "marked" ? [t("stage.offsets")] : []];
      return [t("stage.say.transaction", { ...row, id }),
        logs.length > 0 && t("stage.say.covers", { list: logs.join(", ") }),
        marked.length > 0 && t("stage.say.marked", { list: marked.join(", ") }),
      ].filter(Boolean).join(" ");
    }),
    ...[...state.producers.values()].map((row) => t("stage.say.producer", { ...row,
      name: nameOf(row.actor), list: [row.epoch !== null && t("stage.epoch", row),
        row.zombie && t("stage.txn.zombie"), t(`stage.txn.${row.status}`, { n: row.count }),
      ].filter(Boolean).join(", ") })),
    ...[...state.pendingCommits.values()].map((row) => t("stage.say.pending", row)),
    ...[...state.held.values()].slice(-MAX_RECORDS).map(({ from, to, label }) =>
      t("stage.say.held", { from: nameOf(from), to: nameOf(to), label })),
    ...[...state.actors].flatMap(([id, { name, isolation }]) => {
      const dropped = [...state.reads.values()].filter((read) => read.actor === id && read.dropped)
        .slice(-MAX_RECORDS).map(({ record }) => recordOf(record));
      return [isolation && t("stage.say.isolation", { name, isolation }),
        isHeldBack(state, id) && t("stage.say.held-back", { name }),
        dropped.length > 0 && t("stage.say.dropped", { name, list: dropped.join(", ") }),
      ].flatMap((each) => each || []);
    }),
    ...[...state.effects.values()].slice(-MAX_RECORDS).map(({ actor, record, name, repeated }) =>
      t(repeated ? "stage.say.effect.again" : "stage.say.effect",
        { actor: nameOf(actor), record: recordOf(record), name })),
  ];
}

/**
 * Lists Kafka mode's killed producers, and the brokers and consumers that something hinders.
 * @type {(t: Translate, state: State) => string[]}
 */
function describeConditions(t, state) {
  return [...state.actors].flatMap(([id, { name, up }]) => {
    const isKilled = !up && state.senders.has(id);
    const condition = isKilled ? t("stage.status.killed") : hindranceOf(t, state, id)[0];
    return condition ? `${name}: ${condition}` : [];
  });
}

/**
 * @param {Translate} t
 * @param {State} state
 * @returns {string[]}
 */
export function describe(t, state) {
  const nameOf = (/** @type {string} */ id) => state.actors.get(id)?.name ?? "";
  const reads = [...state.reads.values()];
  return [
    ...[...state.replicas].map(([id, replica]) => describeLog(t, state, id, replica)),
    ...[...state.waiting.values()].slice(-MAX_RECORDS).map((request) => t("stage.say.waiting",
      { from: nameOf(request.from), to: nameOf(request.to) })
      + (request.minBytes ? ` (${t("stage.min-bytes", request)})` : "")),
    ...describePlacements(t, state), ...describeFetches(t, state), ...describeLookups(t, state),
    ...describeTransactions(t, state), ...describeCoordinator(t, state),
    ...describeConditions(t, state),
    ...[...state.outgoing.values()].slice(0, MAX_RECORDS).map((batch) =>
      t("stage.say.batch", { ...batch, name: nameOf(batch.actor),
        state: t(`stage.say.batch.${batch.state}`) })),
    ...[...state.groups].map(([name, group]) => t(
      group.protocol === "consumer" ? "stage.say.group-epoch" : "stage.say.group",
      { ...group, name, state: t(`stage.group.${group.state}`) })),
    ...[...state.members.values()].map(({ actor, group, status, frozen }) => t("stage.say.member", {
      name: nameOf(actor), group, list: !state.actors.get(actor)?.up ? t("stage.status.stopped")
        : [status, ...frozen ? ["frozen"] : []].map((each) => t(`stage.member.${each}`)).join(", "),
    })),
    ...[...state.assignments.values()].map((each) => t(`stage.say.${each.standing === "stale"
      || each.position === null ? each.standing : "position"}`,
    { ...each, name: nameOf(each.actor) })),
    ...[...state.assignments.values()].flatMap((each) => {
      const n = each.position === null ? 0 : unreadOf(state, each);
      return n > 0 ? t("stage.say.unread", { ...each, n, name: nameOf(each.actor) }) : [];
    }),
    ...[...state.lags.values()].map((lag) => t("stage.say.lag", lag)),
    ...[...state.commits.values()].map((commit) => t("stage.say.commit", commit)),
    ...[...state.actors].flatMap(([id, { name }]) => {
      const done = reads.filter(({ actor, processed }) => actor === id && processed > 0)
        .slice(-MAX_RECORDS).map(({ record, processed }) =>
          `${state.records.get(record)?.name}${processed > 1 ? ` × ${processed}` : ""}`);
      return done.length > 0 ? t("stage.say.processed", { name, list: done.join(", ") }) : [];
    }),
    ...describeReads(t, state, "polled"), ...describeReads(t, state, "skipped"),
    ...[...state.records.values()].flatMap(({ unreadable }) =>
      unreadable?.code === "lost" ? unreadable.text : []).slice(-MAX_RECORDS),
  ];
}
