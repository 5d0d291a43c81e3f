// The few words under each actor's name.

import { label } from "./shapes.js";
import { measure } from "./text.js";

/** @import { Translate } from "../types.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/** @type {(text: string, colour: string) => Words} */
export const strong = (text, colour) => ({ text, colour, isStrong: true });

/**
 * Returns a strong line, with its short form if it has one.
 * @type {(t: Translate, key: string, colour: string, values?: object) => Words}
 */
export const say = (t, key, colour, values) => {
  const text = t(`stage.${key}`, values);
  return { ...strong(text, colour), short: t(`stage.${key}.short`, values) || text };
};

/**
 * Draws a line, in its short form if the whole does not fit.
 * @param {Words} words
 * @param {number} x
 * @param {number} y
 * @param {"start" | "middle" | "end"} anchor
 * @param {number} max
 */
export function wordsView({ text, short = text, colour, isStrong }, x, y, anchor, max) {
  const weight = isStrong ? 700 : 400;
  return label(measure(text, 12, weight) <= max ? text : short, x, y,
    { colour, weight, anchor, max });
}

/**
 * Names one or two records, or counts more.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string[]} records
 */
const list = (t, { state }, records) => records.length > 2
  ? t("stage.status.several", { n: records.length })
  : records.map((id) => state.records.get(id)?.name).join(", ");

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @returns {Words}
 */
export function brokerStatus(t, { state, cast, layout, logs, count }, id) {
  const { up = true, isolated = false } = state.actors.get(id) ?? {};
  if (!up) {
    const cause = cast.recent(id, count, 50).find(({ kind }) => ["stop", "crash"].includes(kind));
    return strong(t(cause?.kind === "stop" ? "stage.status.stopped" : "stage.status.off"), "cut");
  }
  const partition = logs[0]?.partition;
  if (!partition || !layout.isCluster) {
    return { text: cast.topics.size > 1 ? "" : partition?.topic ?? "", colour: "soft" };
  }
  const length = layout.isNarrow ? "short" : "long";
  if (partition.leader === id) return strong(t(`stage.leader.${length}`, partition), "indigo");
  if (!partition.isr.includes(id)) return strong(t("stage.status.lagging"), "differs");
  return isolated ? strong(t("stage.status.isolated"), "differs")
    : { text: t(`stage.follower.${length}`), colour: "soft" };
}

/**
 * Returns a client's lines, the most important first.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @returns {Words[]}
 */
export function clientStatus(t, moment, id) {
  const lines = moment.cast.producers.includes(id)
    ? [losses(t, moment, id), outcome(t, moment, id)]
    : moment.state.members.has(id) ? membership(t, moment, id) : work(t, moment, id);
  return lines.filter((each) => each !== null);
}

/**
 * Says where a member stands in its group, and which partitions it has.
 * @type {(t: Translate, moment: Moment, id: string) => (Words | null)[]}
 */
function membership(t, moment, id) {
  const { state, cast, count } = moment;
  const { status, frozen, lag, group = "" } = state.members.get(id) ?? {};
  const recent = cast.recent(id, count);
  /** @type {(name: string, colour: string, list?: string) => Words} */
  const member = (name, colour, list) => say(t, `member.${name}`, colour, { list });
  if (!state.actors.get(id)?.up) {
    return [member(recent.some(({ kind }) => kind === "stop") ? "left" : "crashed", "soft")];
  }
  const assignments = [...state.assignments.values()].filter(({ actor }) => actor === id);
  const [owned, moving, stale] = ["owned", "moving", "stale"].map((standing) =>
    assignments.filter((each) => each.standing === standing)
      .map(({ partition }) => cast.topics.size > 1 ? partition
        : `P${state.partitions.get(partition)?.index}`).sort().join(" "));
  const commit = recent.find(({ kind, step }) =>
    ["offset-commit", "refuse"].includes(kind) && step === recent[0]?.step);
  return [
    commit?.error || commit?.kind === "refuse" ? member("refused", "differs") : null,
    status === "out" ? member("out", "cut") : null,
    stale ? member("stale", "cut", stale) : null,
    frozen ? member("frozen", "indigo") : null,
    owned ? { text: `${owned} · ${t("stage.lag", { n: lag })}`, short: owned, colour: "ink" }
    : null,
    moving ? member("moving", "ink", moving)
      : status === "waiting" && state.groups.get(group)?.state === "CompletingRebalance"
        ? member("syncing", "ink") : status === "waiting" || status === "idle" || status === "new"
          ? member(status, "ink") : null,
    ...work(t, moment, id),
  ];
}

/**
 * Names the records that a producer believes to be safe, and that are lost.
 * @type {(t: Translate, moment: Moment, id: string) => Words | null}
 */
function losses(t, moment, id) {
  const lost = [];
  for (const [record, { producer, acknowledged, unreadable }] of moment.state.records) {
    if (producer === id && acknowledged && unreadable?.code === "lost") lost.push(record);
  }
  return lost.length > 0
    ? strong(t("stage.status.lost", { records: list(t, moment, lost) }), "cut") : null;
}

/**
 * Says what a producer knows of its last request.
 * @type {(t: Translate, moment: Moment, id: string) => Words | null}
 */
function outcome(t, moment, id) {
  const { cast, count, recording, state } = moment;
  const last = cast.recent(id, count, 4)
    .find(({ kind }) => ["produce", "timeout", "start"].includes(kind));
  if (!last || last.kind === "start") return null;
  if (last.kind === "timeout") return strong(t("stage.status.timeout"), "differs");
  const isOver = last.request === null && count >= recording.startOf(last.step + 1)
    && ![...state.waiting.values()].some(({ from }) => from === id);
  if (last.fate === "dropped" || isOver) return strong(t("stage.status.unanswered"), "ink");
  if (last.error !== null) return strong(last.label, "differs");
  const records = list(t, moment, last.records);
  const key = last.request === null ? "stage.status.sent" : "stage.status.acked";
  return { ...last.request === null ? { text: t(key, { records }), colour: "ink" }
    : strong(t(key, { records }), "same"),
  ...last.records.length > 1 && { short: t(key, { records: last.records.length }) } };
}

/** @type {(t: Translate, moment: Moment, id: string) => (Words | null)[]} */
function work(t, moment, id) {
  const reads = [...moment.state.reads.values()].filter(({ actor }) => actor === id);
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const read of reads) times.set(read.record, (times.get(read.record) ?? 0) + read.processed);
  const repeated = [...times.keys()].filter((record) => (times.get(record) ?? 0) > 1);
  const n = times.get(repeated[0] ?? "");
  /** @type {(name: string, colour: string, records?: string[]) => Words | null} */
  const count = (name, colour, records = []) => records.length === 0 ? null
    : say(t, `${moment.cast.uses.has("transactions") ? "reader" : "status"}.${name}`, colour,
      { records: list(t, moment, records), n: records.length });
  /** @param {"skipped" | "polled" | "processed" | "dropped"} field */
  const having = (field) => reads.filter((read) => read[field]).map(({ record }) => record);
  const [last, before] = moment.cast.recent(id, moment.count, 2);
  const dropped = last?.kind === "filter" ? last.records : [];
  const answer = [dropped.length > 0 ? before : last]
    .find((event) => event?.kind === "fetch" && event.request !== null);
  return [
    n ? strong(t(`stage.status.${repeated.length > 1 ? "repeats" : n > 2 ? "repeated" : "twice"}`,
      { records: list(t, moment, repeated), n }), "differs") : null,
    count("skipped", "cut", having("skipped")), count("polled", "indigo", having("polled")),
    answer?.error ? strong(answer.label, "differs") : null,
    // A single fetch leaves no reads, only its events.
    reads.length > 0 ? null
      : count("read", "same", answer?.records.filter((record) => !dropped.includes(record))),
    n ? null : count("processed", "same", having("processed")),
    count("dropped", "cut", reads.length > 0 ? having("dropped") : dropped),
  ];
}
