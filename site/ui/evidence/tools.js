// The Groups and Topics tabs: what Kafka's two command-line tools would print at the playhead.

import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";
import { columnsOf } from "./catalogue.js";
import { compareNames } from "./order.js";

/** @import { Child } from "../base/dom.js" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {{ topic: string | null, partition: unknown }} PartitionRow */

/** @type {(a: PartitionRow, b: PartitionRow) => number} */
const byPartition = (a, b) =>
  compareNames(a.topic ?? "", b.topic ?? "") || Number(a.partition) - Number(b.partition);

/** @param {string} command */
const commandView = (command) => h("p", CODE, h("b", null, `$ ${command}`));

/** @type {(command: string, columns: ReturnType<typeof columnsOf>, rows: object[]) => Child} */
function tableView(command, columns, rows) {
  const headings = columns.map(({ heading }) => h("th", { scope: "col" }, heading));
  const cellsOf = (/** @type {object} */ row) =>
    columns.map(({ field }) => h("td", null, Reflect.get(row, field) ?? "-"));
  return rows.length > 0 && h("table", { "aria-label": command, ...CODE },
    h("thead", null, h("tr", null, headings)),
    h("tbody", null, rows.map((row) => h("tr", null, cellsOf(row)))));
}

/** @type {(t: Translate, state: State) => Child} */
export function groupsView(t, { groupStates, groupOffsets }) {
  const groups = [...groupStates.values()].sort((a, b) => compareNames(a.group, b.group));
  if (groups.length === 0) return h("p", { class: "evidence-empty" }, t("evidence.no-groups"));
  return h("div", { class: "tool-output" }, groups.map((row) => {
    const command = `kafka-consumer-groups --describe --group ${row.group}`;
    const offsets = [...groupOffsets.values()].filter(({ group }) => group === row.group);
    return [
      commandView(command),
      row.notice && h("p", { class: "tool-notice", "data-failed": !row.available }, row.notice),
      row.available && [
        tableView(command, columnsOf("groupOffsets"), offsets.sort(byPartition)),
        commandView(`${command} --state`),
        tableView(`${command} --state`, columnsOf("groupStates"), [row]),
      ],
    ];
  }));
}

/** @type {(t: Translate, state: State) => Child} */
export function topicsView(t, { topicConfigs, topicPartitions }) {
  const topics = [...topicConfigs.values()].sort((a, b) => compareNames(a.topic, b.topic));
  if (topics.length === 0) return h("p", { class: "evidence-empty" }, t("evidence.no-topics"));
  return h("div", { class: "tool-output" }, topics.map((row) => {
    const command = `kafka-topics --describe --topic ${row.topic}`;
    const partitions = [...topicPartitions.values()].filter(({ topic }) => topic === row.topic);
    const fields = columnsOf("topicConfigs")
      .map(({ field, heading }) => h("span", null, `${heading}: ${Reflect.get(row, field)} `));
    return [
      commandView(command),
      h("p", { class: "tool-fields", ...CODE }, fields),
      tableView(command, columnsOf("topicPartitions"), partitions.sort(byPartition)),
    ];
  }));
}
