// The edits that a reader can ask of the engine with a lesson's controls.

import { choicesOf, controlOf, initialFields } from "../../ui/base/control-table.js";

/** @import { PlaygroundAnswer, PlaygroundEdit } from "../../runtime/internal.js" */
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
  const fromScript = {
    broker: ["", ...names(brokers)],
    member: names(consumers),
    topic: topics,
    producer: names(producers),
    batch: batches.map(({ batch }) => `${batch}`),
    record: [...typed.record, ""],
  };
  const initial = initialFields();
  const valuesOf = (/** @type {string} */ field) => {
    const menu = choicesOf(field, isKafka);
    if (menu.length > 0) return menu;
    return fromScript[field] ?? [...typed.numbers, initial[field]];
  };
  const hasStage = views.some((view) => ["picture", "log", "cluster"].includes(view));
  const isRunnable = isKafka && views.includes("cluster");

  /** @type {(name: string) => PlaygroundEdit[]} */
  const editsOf = (name) => {
    const { kind, fields, inputs, isOnStage, isOnCluster } = controlOf(name);
    if (kind === "switch") return [{ edit: "switch", name, on: !on.includes(name) }];
    if (name === "records") return typed.records.map((records) => ({ edit: "records", records }));
    if (name === "record" && !controls.includes("send")) return editsOf("send"); // by Enter
    if (name === "run" && isRunnable) {
      return [{ edit: "run", ms: Math.min(Math.ceil(typed.ms / 1000 || 1) * 1000, MAX_RUN_MS) }];
    }
    if (kind === "panel" && isRunnable) {
      const rows = (settings ?? []).filter((row) => row.control === name && !row.isLocked);
      return rows.flatMap((row) => row.choices.filter((value) => value !== row.value)
        .map((value) => ({ edit: "setting", scope: row.scope, name: row.name, value })));
    }
    if (kind !== "button") return [];
    const isOnActor = hasStage && isOnStage || isRunnable && isOnCluster;
    const shared = inputs.filter((field) => isOnActor || controls.includes(field));
    let edits = [{ ...initial, broker: "", key: "", edit: /** @type {const} */ ("button"), name }];
    for (const field of [...fields, ...shared]) {
      const values = valuesOf(field);
      edits = edits.flatMap((edit) => values.map((value) => ({ ...edit, [field]: value })));
    }
    return edits;
  };
  return controls.flatMap((control) =>
    editsOf(control).map((edit) => /** @type {[string, PlaygroundEdit]} */ ([control, edit])));
}
