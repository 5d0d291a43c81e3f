// The charts in words, and the totals.

import { button, table } from "../../base/controls.js";
import { h } from "../../base/dom.js";
import { commas } from "../../base/i18n.js";
import { durationText } from "./axis.js";
import { isWaiting, rateText } from "./plots.js";

/** @import { StoryTables } from "../../../embed/klog.mjs" */
/** @import { Translate } from "../../types.js" */
/** @import { Chart, Layout } from "./figure.js" */
/** @import { Column, Mark } from "./series.js" */

/** What each total is about, in the order in which they show. */
const SUBJECTS = {
  sent: "sends", acknowledged: "sends", waiting: "sends", failed: "sends", abandoned: "sends",
  lost: "log", duplicated: "log",
  skipped: "consumers", processedTwice: "consumers",
};
const TOTALS = /** @type {(keyof typeof SUBJECTS)[]} */ (Object.keys(SUBJECTS));
const NONE = "–";

/**
 * Returns the totals to show. Those about consumers are null until the run has one. Only a killed
 * producer abandons records, so that total is hidden while it is 0.
 * @param {StoryTables["totals"] | undefined} totals
 */
export const totalNames = (totals) =>
  TOTALS.filter((name) => name === "abandoned" ? totals?.abandoned : totals?.[name] !== null);

/** @type {(t: Translate, chart: Chart, column?: Column) => [value: string, note: string]} */
export function readingOf(t, chart, column) {
  if (!column) return [NONE, ""];
  const { rate, acknowledged, failed, slowestAckMs, oldestWaitingMs, lag, trend } = column;
  if (chart === "acknowledged") {
    return [rateText(t, rate), failed > 0 ? t("cluster.charts.failed", { failed }) : ""];
  }
  if (chart === "lag") {
    return [commas(lag), lag > 0 && trend !== "steady" ? t(`cluster.charts.trend.${trend}`) : ""];
  }
  if (isWaiting(column) && oldestWaitingMs > slowestAckMs) {
    return [durationText(t, oldestWaitingMs), t("cluster.charts.so-far")];
  }
  return [acknowledged > 0 ? durationText(t, slowestAckMs) : NONE, ""];
}

/**
 * Returns a table with a row for each column. Those that read the same share one.
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Column[]} columns
 * @param {Mark[]} marks
 */
export function tableView(t, { charts, axis }, columns, marks) {
  /** @type {string[][]} */
  const rows = [];
  for (const column of columns) {
    const toMs = column === columns.at(-1) ? Infinity : column.toMs;
    const cells = charts.map((chart) => {
      const [value, note] = readingOf(t, chart, column);
      return note && chart !== "lag" ? `${value} (${note})` : value;
    });
    cells.push(marks.filter(({ timeMs }) => timeMs >= column.fromMs && timeMs < toMs)
      .map(({ label }) => label).join(", "));
    if (String(cells) === String(rows.at(-1)?.slice(1))) continue;
    rows.push([durationText(t, Math.max(column.fromMs - axis.startMs, 0), axis.columnMs),
      ...cells]);
  }
  const names = ["from", ...charts, "events"].map((name) => t(`cluster.charts.name.${name}`));
  return table(t("cluster.charts.table"), names, rows);
}

/**
 * @param {Translate} t
 * @param {StoryTables["totals"] | undefined} totals
 * @param {((record: string) => void) | null} onRecord null on paper
 */
export function totalsView(t, totals, onRecord) {
  const title = t("cluster.charts.totals");
  return h("div", { class: "totals" }, h("b", { "aria-hidden": true }, title),
    h("ul", { "aria-label": title }, totalNames(totals).map((name) => {
      const count = totals?.[name] ?? 0;
      const record = count > 0 && Reflect.get(totals ?? {}, `${name}Record`);
      const words = [h("b", null, commas(count)), " ",
        h("span", null, t(`cluster.charts.total.${name}`))];
      const props =
        { "data-total": name, "data-of": SUBJECTS[name], "class": count === 0 && "zero" };
      return h("li", props, record && onRecord
        ? button(words, () => onRecord(record), { title: t("cluster.charts.follow") })
        : h("div", null, words));
    })));
}
