// The items of the menus beside a playground's buttons.

import { range } from "../batch-format.js";
import { FIELDS, KAFKA_DURATIONS, MENUS } from "./action-tables.js";

/**
 * Returns each item's value, and its label if that differs; undefined for a field that is typed.
 * @param {import("./action-tables.js").Field} field
 * @param {import("../../runtime/internal.js").ControlState | undefined} state
 * @param {boolean} isOptional the engine chooses a broker if the reader does not
 */
export function menuOf(field, state, isOptional) {
  const { brokers = [{ name: FIELDS.broker }], consumers = [], producers = [], batches = [],
    topics = [FIELDS.topic] } = state ?? {};
  if (field === "member" || field === "producer") {
    const clients = field === "member" ? consumers : producers;
    return clients[0] ? clients.map(({ name }) => [name]) : [["", "–"]];
  }
  if (field === "topic") return topics.map((name) => [name]);
  if (field === "broker") {
    return [...isOptional ? [["", "–"]] : [], ...brokers.map(({ name }) => [name])];
  }
  if (field === "duration" && state?.isKafka) return KAFKA_DURATIONS.map((value) => [value]);
  if (field !== "batch") return MENUS[field]?.map((value) => [value]);
  return batches.length === 0 ? [[FIELDS.batch]] : batches.map(({ batch, firstSeq, lastSeq }) =>
    [`${batch}`, firstSeq < 0 ? `${batch}` : `${batch} (seq ${range(firstSeq, lastSeq)})`]);
}
