// The items of the menus beside a playground's buttons.

import { range } from "../bytes/batch-format.js";
import { choicesOf, initialFields } from "../base/control-table.js";

/**
 * Returns each item's value, and its label if that differs; undefined for a field that is typed.
 * @param {string} field
 * @param {import("../../runtime/internal.js").ControlState | undefined} state
 * @param {boolean} isOptional the engine chooses a broker if the reader does not
 */
export function menuOf(field, state, isOptional) {
  const initial = initialFields();
  const { brokers = [{ name: initial.broker }], consumers = [], producers = [], batches = [],
    topics = [initial.topic] } = state ?? {};
  if (field === "member" || field === "producer") {
    const clients = field === "member" ? consumers : producers;
    return clients[0] ? clients.map(({ name }) => [name]) : [["", "–"]];
  }
  if (field === "topic") return topics.map((name) => [name]);
  if (field === "broker") {
    return [...isOptional ? [["", "–"]] : [], ...brokers.map(({ name }) => [name])];
  }
  if (field !== "batch") {
    const choices = choicesOf(field, state?.isKafka);
    return choices.length > 0 ? choices.map((value) => [value]) : undefined;
  }
  return batches.length === 0 ? [[initial.batch]] : batches.map(({ batch, firstSeq, lastSeq }) =>
    [`${batch}`, firstSeq < 0 ? `${batch}` : `${batch} (seq ${range(firstSeq, lastSeq)})`]);
}
