// The few words under each actor's name.

import { h } from "../base/dom.js";
import { hindranceOf } from "./conditions.js";
import { around } from "./geometry.js";
import { withoutNumber } from "./marks.js";
import { missedBy } from "./missed.js";
import { eventsSinceRestart } from "./restart.js";
import { glyph, label, rect } from "./shapes.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/** The kinds of events in which a consumer gets or processes records. */
const WORK = ["fetch", "process", "repeat"];

/** @type {(text: string, colour: string) => Words} */
export const strong = (text, colour) => ({ text, colour, isStrong: true });

/**
 * Returns a strong line, with its short form if it has one.
 * @type {(t: Translate, key: string, colour: string, values?: object) => Words}
 */
export const say = (t, key, colour, values) => {
  const text = t(key, values);
  return { ...strong(text, colour), short: t(`${key}.short`, values) || text };
};

/**
 * Names the error of a response.
 * @type {(response: { label: string }) => Words}
 */
export const failure = ({ label: text }) =>
  ({ ...strong(text, "differs"), short: withoutNumber(text) });

/**
 * Draws a line, in its short form if the whole does not fit.
 * @param {Words} words
 * @param {number} x
 * @param {number} y
 * @param {"start" | "middle" | "end"} anchor
 * @param {number} max
 */
export function wordsView(words, x, y, anchor, max, size = 12) {
  const { text, short = text, colour, isStrong, isFlag } = words;
  const forms = [text, short].flat();
  const weight = isStrong ? 700 : 400;
  if (!isFlag) return label(forms, x, y, { size, colour, weight, anchor, max });
  const shown = forms.find((form) => measure(form, size) + 8 <= max) ?? forms.at(-1) ?? "";
  const w = Math.min(measure(shown, size) + 10, max);
  const left = x - w * { start: 0, middle: 0.5, end: 1 }[anchor];
  return h("g", { "data-position": text },
    rect({ x: left, y: y - size / 2 - 0.5, w, h: size + 2.5 }, 3, colour),
    label(shown, left + w / 2, y, { size, colour: "sheet", weight: 600, max: w - 4 }));
}

/**
 * Draws the tag of the broker that coordinates the groups. A narrow tag has only its word, and the
 * narrowest only its glyph.
 * @param {Translate} t
 * @param {import("./geometry.js").Point} centre
 * @param {number} max its greatest width
 */
export function coordinatorTag(t, [x, y], max) {
  const word = t("stage.role.coordinator");
  const wordWidth = measure(word, 12, 400);
  const hasWord = wordWidth + 4 <= max;
  const hasGlyph = !hasWord || wordWidth + 26 <= max;
  const w = Math.min((hasWord ? wordWidth + 4 : 0) + (hasGlyph ? 22 : 4), max);
  return h("g", { "data-chip": "coordinator" },
    rect(around([x, y], w, 16), 4, "indigo-bg", "indigo"),
    hasGlyph && glyph("coordinator", x - w / 2 + 11, y, 12, "indigo"),
    hasWord && label(word, x + (hasGlyph ? 8 : 0), y, { colour: "indigo" }));
}

/** @type {(t: Translate, state: Moment["state"], id: string) => Words | null} */
export function hindrance(t, state, id) {
  const [text, ...short] = hindranceOf(t, state, id);
  return text ? { ...strong(text, "differs"), short } : null;
}

/**
 * Returns the positions of a consumer that has no strip to show them on.
 * @type {(t: Translate, moment: Moment, id: string) => Words | null}
 */
function positions(t, { state, cast, seats, layout }, id) {
  const own = [...state.assignments.values()]
    .filter(({ actor, position }) => actor === id && position !== null)
    .sort((a, b) => cast.partitions.indexOf(a.partition) - cast.partitions.indexOf(b.partition));
  if (own.length === 0 || seats.get(id)?.strips || !cast.uses.has("assignments")) return null;
  // A story about keys names only the positions that have moved.
  const listed = layout.isPlain ? own.filter(({ position }) => Number(position) > 0) : own;
  if (listed.length === 0) return null;
  const colour = own.some(({ standing }) => standing === "stale") ? "cut" : "indigo";
  /** @type {(forms: string[]) => Words} */
  const flag = ([text = "", ...short]) => ({ text, short, colour, isStrong: true, isFlag: true });
  const formsOf = (/** @type {string} */ offset) =>
    [t("stage.flag.position", { offset }), t("stage.flag.position.short", { offset })];
  const offsets = own.map(({ position }) => `${position}`);
  // A position that all its partitions share is said once.
  if (new Set(offsets).size === 1) return flag(formsOf(offsets[0] ?? ""));
  const places = listed.map(({ partition, position }) =>
    ({ partition: cast.labelOf(partition), offset: position }));
  const named = places.map(({ partition, offset }) => `${partition}: ${offset}`).join(", ");
  const whole = flag([...formsOf(named), named, ...formsOf(offsets.join(", "))]);
  return { ...whole, split: places.map((place) =>
    flag([t("stage.flag.position.in", place), t("stage.flag.position.in.short", place)])) };
}

/**
 * Names a demo's batch, whose records have either one name or their sequence numbers.
 * @type {(state: Moment["state"], records: string[]) => string}
 */
function demoBatchName(state, records) {
  const [first, last] = [records[0], records.at(-1)].map((id) => state.records.get(id ?? ""));
  return first?.name === last?.name ? first?.name ?? "" : `${first?.name}..${last?.sequence}`;
}

/**
 * Returns a line about records: it names one or two, and counts them where that does not fit. A
 * name that is a number would read as a count, and one that records share needs a count as well.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} key
 * @param {string} colour
 * @param {string[]} records
 * @param {string} [countKey] the message that counts several
 * @returns {Words | null}
 */
function about(t, { state, recording }, key, colour, records, countKey = "stage.status.several") {
  const n = records.length;
  if (n === 0) return null;
  const demoBatches = new Set(records.map((id) => state.records.get(id)?.demoBatch));
  if (recording.isDemo || demoBatches.size === 1 && !demoBatches.has(undefined)) {
    const text = t(key, { records: demoBatchName(state, records) });
    return { ...strong(text, colour), short: t(key).trim() };
  }
  const names = [...new Set(records.map((id) => state.records.get(id)?.name ?? ""))];
  const isShared = names.length === 1 && (n > 1 || key.includes(".reader.")
    && [...state.records.values()].filter(({ name }) => name === names[0]).length > 1);
  const [text = "", ...short] = [
    !names.some((name) => /^\d/.test(name))
      && (isShared ? `${n} × ${names[0]}` : n <= 2 && names.join(", ")),
    t(n === 1 ? "stage.status.one" : countKey, { n }),
  ].flatMap((each) => each ? t(key, { records: each, n }) : []);
  return { ...strong(text, colour),
    short: [...short, t(`${key}.short`, { n }) || t(key, { records: n, n })] };
}

/**
 * Counts how often a consumer has processed each record.
 * @param {Moment["state"]} state
 * @param {string} id
 */
function timesOf({ reads }, id) {
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const { actor, record, processed } of reads.values()) {
    if (actor === id && processed > 0) times.set(record, (times.get(record) ?? 0) + processed);
  }
  return times;
}

/**
 * Returns a client's lines, the most important first.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @returns {Words[]}
 */
export function clientStatus(t, moment, id) {
  const isKafkaMode = moment.state.controllers.size > 0;
  const isProducer = moment.cast.producers.includes(id);
  const isKilled = isKafkaMode && isProducer && moment.state.actors.get(id)?.up === false;
  if (isKilled) return [strong(t("stage.status.killed"), "cut")];
  if (isProducer && moment.isExcerpt) return counts(t, moment, id);
  const lines = isProducer
    ? [losses(t, moment, id), ...isKafkaMode ? callbacks(t, moment, id) : [outcome(t, moment, id)]]
    : moment.state.members.has(id) ? membership(t, moment, id) : work(t, moment, id);
  return [hindrance(t, moment.state, id), ...lines].filter((each) => each !== null);
}

/**
 * Says where a member stands in its group, and which partitions it has.
 * @type {(t: Translate, moment: Moment, id: string) => (Words | null)[]}
 */
function membership(t, moment, id) {
  const { state, cast, count } = moment;
  const { status, frozen, lag, group = "" } = state.members.get(id) ?? {};
  const recent = cast.recent(id, count);
  const phase = state.groups.get(group)?.state;
  /** @type {(name: string, colour: string, list?: string) => Words} */
  const member = (name, colour, list) => say(t, `stage.member.${name}`, colour, { list });
  if (!state.actors.get(id)?.up) {
    const end = recent.find(({ kind }) => kind === "stop" || kind === "kill");
    return [member(end?.kind === "stop" ? "left" : "crashed", "soft")];
  }
  const assignments = [...state.assignments.values()].filter(({ actor }) => actor === id);
  const [owned, moving, stale] = ["owned", "moving", "stale"].map((standing) =>
    assignments.filter((each) => each.standing === standing)
      .map(({ partition }) => cast.labelOf(partition)).sort().join(" "));
  const owns = cast.uses.has("lesson") ? t("stage.member.owns", { list: owned })
    : `${owned} · ${t("stage.lag", { n: lag })}`;
  const commit = recent.find(({ kind, step }) =>
    ["offset-commit", "refuse"].includes(kind) && step === recent[0]?.step);
  return [
    commit?.error || commit?.kind === "refuse" ? member("refused", "differs") : null,
    status === "out" ? member("out", "cut") : null,
    stale ? member("stale", "cut", stale) : null,
    frozen ? member("frozen", "indigo") : null,
    owned ? { text: owns, short: owned, colour: "ink" } : null,
    status === "active" && phase === "PreparingRebalance" && state.controllers.size === 0
      ? member("awaited", "ink") : null,
    moving ? member("moving", "ink", moving)
      : status === "waiting" && phase === "CompletingRebalance"
        ? member("syncing", "ink") : status === "waiting" || status === "idle" || status === "new"
          ? member(status, "ink") : null,
    ...work(t, moment, id),
  ];
}

/** @param {StoryTables["records"] | undefined} record */
const isLost = (record) => record?.acknowledged
  && ["lost", "not-written"].includes(record.unreadable?.code ?? "");

/**
 * Names a copy's standing. Beside the totals, "lost" is only for a record that they count.
 * @param {Translate} t
 * @param {Moment["state"]} state
 * @param {{ record: string, standing: string }} copy
 */
export function standingWord(t, { totals, records }, { record, standing }) {
  const isErased = standing === "lost" && totals.size > 0 && !isLost(records.get(record));
  return t(`stage.cell.${isErased ? "erased" : standing}`);
}

/**
 * Reports whether a copy repeats an earlier one, whose send failed although it was written. To the
 * broker they are two records, but the application has sent the same key and value twice.
 * @param {Moment["state"]} state
 * @param {StoryTables["copies"]} copy
 * @param {StoryTables["copies"][]} copies of the same log
 */
export function isSentAgain({ records }, copy, copies) {
  const { producer, key, value } = records.get(copy.record) ?? {};
  return records.get(copy.record)?.sentAgain || copies.some(({ record, offset, standing }) => {
    const earlier = records.get(record);
    if (!earlier?.exception || record === copy.record || standing === "lost") return false;
    return Number(offset) < Number(copy.offset) && earlier.producer === producer
      && earlier.key === key && earlier.value === value;
  });
}

/**
 * Names the records that a producer believes to be safe, and that are lost.
 * @type {(t: Translate, moment: Moment, id: string) => Words | null}
 */
function losses(t, moment, id) {
  const lost = [];
  for (const [record, row] of moment.state.records) {
    if (row.producer === id && isLost(row)) lost.push(record);
  }
  const brief = about(t, moment, "stage.status.lost", "cut", lost);
  const whole = about(t, moment, "stage.status.acked-lost", "cut", lost);
  return brief && whole && { ...whole, short: [brief.text, brief.short ?? []].flat() };
}

/**
 * Names acknowledged records, apart from the lost ones, which have their own line.
 * @type {(t: Translate, moment: Moment, records: string[], countKey?: string) => Words | null}
 */
const safelyAcked = (t, moment, records, countKey) => about(t, moment, "stage.status.acked", "same",
  records.filter((id) => !isLost(moment.state.records.get(id))), countKey);

/**
 * Sorts a producer's records by their callbacks, in Kafka mode.
 * @type {(t: Translate, moment: Moment, id: string) => (Words | null)[]}
 */
function callbacks(t, moment, id) {
  /** @type {[string[], string[], string[]]} */
  const [failed, waiting, acked] = [[], [], []];
  for (const [record, { producer, acknowledged, exception }] of moment.state.records) {
    if (producer === id) (exception ? failed : acknowledged ? acked : waiting).push(record);
  }
  return [about(t, moment, "stage.status.failed", "differs", failed),
    moment.cast.uses.has("buffer-panel") ? null
      : about(t, moment, "stage.status.pending", "ink", waiting),
    safelyAcked(t, moment, acked)];
}

/**
 * Counts a producer's records where they are too many to read. The totals are a lone producer's.
 * @type {(t: Translate, moment: Moment, id: string) => Words[]}
 */
function counts(t, { state: { senders, totals } }, id) {
  const { buffered = 0, inFlight = 0, retrying = 0, blocked = 0 } = senders.get(id) ?? {};
  const own = senders.size === 1 && senders.has(id) ? totals.get("all") : undefined;
  /** @type {(name: string, colour: string, n?: number) => Words[]} */
  const line = (name, colour, n) =>
    n ? [say(t, `stage.status.${name}`, colour, { records: n, n })] : [];
  return [...line("lost", "cut", own?.lost), ...line("failed", "differs", own?.failed),
    ...line("pending", "ink", buffered + inFlight + retrying + blocked),
    ...line("acked", "same", own?.acknowledged)];
}

/**
 * Says what a producer knows of its last request.
 * @type {(t: Translate, moment: Moment, id: string) => Words | null}
 */
function outcome(t, moment, id) {
  const { cast, count, recording, state } = moment;
  const last = cast.recent(id, count, 4)
    .find(({ kind }) => ["produce", "timeout", "start"].includes(kind));
  if (!last || last.kind === "start" || moment.isOpening) return null;
  if (recording.isDemo && last.step !== moment.event?.step) return null; // of another section
  if (last.kind === "timeout") return strong(t("stage.status.timeout"), "differs");
  const isOver = last.request === null && count >= recording.startOf(last.step + 1)
    && ![...state.waiting.values()].some(({ from }) => from === id);
  if (last.fate === "dropped" || isOver) return strong(t("stage.status.unanswered"), "ink");
  if (last.error !== null) return failure(last);
  if (last.request !== null) {
    // A bare count would read as a total.
    const isAll = last.records.length === state.records.size;
    return safelyAcked(t, moment, last.records, isAll ? undefined : "stage.status.latest");
  }
  const sent = about(t, moment, "stage.status.sent", "ink", last.records);
  return sent && { ...sent, isStrong: false };
}

/**
 * Names the error of a fetch. Where no position is drawn, it also says which offset has brought
 * that error, or nothing.
 * @type {(moment: Moment, answer: Moment["recording"]["events"][number]) => Words | null}
 */
function emptyAnswer({ cast, count }, answer) {
  const request = cast.recent(answer.to ?? "", count).find(({ id }) => id === answer.request);
  if (!request || answer.records.length > 0 || cast.uses.has("assignments")) {
    return answer.error ? failure(answer) : null;
  }
  const words = answer.error ? failure(answer) : strong(answer.label, "ink");
  const brief = withoutNumber(answer.label);
  return { ...words, text: `${request.label}: ${brief}`, short: brief,
    split: [strong(request.label, "ink"), words] };
}

/** @type {(t: Translate, moment: Moment, id: string) => (Words | null)[]} */
function work(t, moment, id) {
  if (moment.isExcerpt) return [positions(t, moment, id)];
  const reads = [...moment.state.reads.values()].filter(({ actor }) => actor === id);
  const times = timesOf(moment.state, id);
  const repeated = [...times.keys()].filter((record) => (times.get(record) ?? 0) > 1);
  const n = times.get(repeated[0] ?? "");
  // These layouts have no strip on which to see which records those are.
  const { uses } = moment.cast;
  const namesRecords = uses.has("transactions") || uses.has("lesson") && uses.has("members");
  /** @type {(name: string, colour: string, records?: string[]) => Words | null} */
  const count = (name, colour, records = []) => about(t, moment,
    namesRecords ? `stage.reader.${name}` : `stage.status.${name}`, colour, records);
  const isHarmed = reads.some((read) => read.repeated && !read.replayed);
  // With transactions, only the log and the SMS show whether work was right or has done harm.
  const doneColour = uses.has("transactions") ? "ink" : "same";
  const repeatColour = isHarmed && doneColour === "same" ? "differs" : doneColour;
  const again = about(t, moment, "stage.status.repeats", repeatColour, repeated);
  const first = moment.state.records.get(repeated[0] ?? "")?.name;
  /** @param {"skipped" | "polled" | "processed" | "dropped" | "repeated"} field */
  const having = (field) => reads.filter((read) => read[field]).map(({ record }) => record);
  const [last, before] = moment.cast.recent(id, moment.count, 2);
  const dropped = last?.kind === "filter" ? last.records : [];
  const answer = [dropped.length > 0 ? before : last]
    .find((event) => event?.kind === "fetch" && event.request !== null);
  const skipped = count("skipped", "cut",
    [...having("skipped"), ...uses.has("lost") ? missedBy(moment.state, id) : []]);
  const hasJustRestarted = eventsSinceRestart(moment, id)
    ?.every(({ kind }) => !WORK.includes(kind));
  // A member's card has room for its position or its work: whichever has changed last.
  const isPositionLast = moment.state.members.has(id) && moment.cast.recent(id, moment.count)
    .find(({ kind }) => kind === "seek" || WORK.includes(kind))?.kind !== "seek";
  return [
    // There may be room for only one line, and what the restart skipped matters more.
    hasJustRestarted && !skipped ? strong(t("stage.status.restarted"), "ink") : null,
    again && repeated.length === 1 ? { ...again, short: [again.text, again.short ?? []].flat(),
      text: t(n === 2 ? "stage.status.twice" : "stage.status.repeated", { records: first, n }) }
    : again,
    // Another member of its group has processed these as well.
    again ? null : about(t, moment, "stage.status.shared", repeatColour, having("repeated")),
    skipped,
    answer ? emptyAnswer(moment, answer) : null,
    isPositionLast ? null : positions(t, moment, id),
    count("polled", "indigo", having("polled")),
    // A single fetch leaves no reads, only its events.
    reads.length > 0 ? null
      : count("read", "same", answer?.records.filter((record) => !dropped.includes(record))),
    n ? null : count("processed", doneColour, having("processed")),
    count("dropped", "ink", reads.length > 0 ? having("dropped") : dropped),
    isPositionLast ? positions(t, moment, id) : null,
  ];
}
