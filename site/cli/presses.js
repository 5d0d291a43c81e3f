// The edits that a reader can ask of the engine with a lesson's controls.

import {
  BUTTONS, CHOOSERS, FAULTS, FIELDS, MENUS, KAFKA_DURATIONS, ON_CLUSTER, SWITCHES, commandsOf,
} from "../ui/playground/action-tables.js";

/** @import { PlaygroundAnswer, PlaygroundEdit } from "../runtime/internal.js" */
/** @typedef {{ controls: string[], views: string[] }} Offer */
/**
 * What a line of the solution suggests for the fields, and how long it takes.
 * @typedef {{ record: string[], records: string[], numbers: string[], ms: number }} Typed
 */

/** The most that the engine runs for one request. */
const MAX_RUN_MS = 60_000;

/**
 * Returns each control's edits, with every choice of its menus and fields.
 * @type {(offer: Offer, answer: PlaygroundAnswer, typed: Typed) => [string, PlaygroundEdit][]}
 */
export function pressesOf({ controls, views }, { controls: { states, on, settings } }, typed) {
  const { brokers = [], consumers = [], producers = [], topics = [], batches = [], isKafka } =
    states.at(-1) ?? {};
  const names = (/** @type {{ name: string }[]} */ actors) =>
    actors.length > 0 ? actors.map(({ name }) => name) : [""];
  /** @type {Record<string, string[]>} */
  const choices = { ...MENUS, broker: ["", ...names(brokers)], member: names(consumers),
    topic: topics, producer: names(producers), batch: batches.map(({ batch }) => `${batch}`),
    acks: ["", "0", "1", "all"], record: [...typed.record, ""],
    ...isKafka && { duration: KAFKA_DURATIONS } };
  const hasStage = views.some((view) => ["picture", "log", "cluster"].includes(view));
  const isRunnable = isKafka && views.includes("cluster");

  /** @type {(name: string) => PlaygroundEdit[]} */
  const editsOf = (name) => {
    if (SWITCHES.includes(name)) return [{ edit: "switch", name, on: !on.includes(name) }];
    if (name === "records") return typed.records.map((records) => ({ edit: "records", records }));
    if (name === "record" && !controls.includes("send")) return editsOf("send"); // by Enter
    if (name === "run" && isRunnable) {
      return [{ edit: "run", ms: Math.min(Math.ceil(typed.ms / 1000 || 1) * 1000, MAX_RUN_MS) }];
    }
    if (name === "settings" && isRunnable) {
      return (settings ?? []).flatMap((setting) => setting.choices
        .filter((value) => !setting.isLocked && value !== setting.value)
        .map((value) => ({ edit: /** @type {const} */ ("setting"), name: setting.name, value })));
    }
    if (!BUTTONS[name]) return [];
    const [, ...own] = BUTTONS[name];
    const isOnActor = hasStage && FAULTS.includes(name) || isRunnable && ON_CLUSTER.includes(name);
    const shared = sharedFields(name).filter((field) => isOnActor || controls.includes(field));
    let edits = [{ ...FIELDS, broker: "", key: "", edit: /** @type {const} */ ("button"), name }];
    for (const field of [...own, ...shared]) {
      const values = choices[field] ?? [...typed.numbers, FIELDS[field]];
      edits = edits.flatMap((edit) => values.map((value) => ({ ...edit, [field]: value })));
    }
    return edits;
  };
  return controls.flatMap((control) =>
    editsOf(control).map((edit) => /** @type {[string, PlaygroundEdit]} */ ([control, edit])));
}

/**
 * Returns the fields that change what a button writes, and are controls of their own.
 * @param {string} name
 * @returns {(keyof typeof FIELDS)[]}
 */
export function sharedFields(name) {
  const [command] = commandsOf(name);
  if (command === "send" || command === "delete") {
    return ["producer", "topic", "acks", "record", "key"];
  }
  if (command === "fetch") return ["member", "topic"];
  if (name === "txn-offsets") return ["producer", "member"];
  return /** @type {const} */ (["broker", "member", "producer"])
    .filter((menu) => CHOOSERS[menu].includes(name));
}

/**
 * Reports whether a control takes text or time, so that nobody can try all that it writes.
 * @param {string} name
 */
export const takesText = (name) => ["record", "records", "run"].includes(name) ||
  Boolean(BUTTONS[name]?.slice(1).some((field) => field !== "batch" && !MENUS[field]));
