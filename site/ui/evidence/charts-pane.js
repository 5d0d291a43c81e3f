// The Charts tab: all charts over one time axis, and the same numbers as a table.

import { SECOND, axisOf } from "../cluster/charts/axis.js";
import { ticksView } from "../cluster/charts/figure.js";
import { Disclosure, table } from "../base/controls.js";
import { h } from "../base/dom.js";
import { Canvas } from "../stage/canvas.js";
import { clamp } from "../stage/geometry.js";
import { label } from "../stage/shapes.js";
import { measure } from "../stage/text.js";
import { chooseCharts } from "./catalogue.js";
import { chartView } from "./chart.js";
import { ticksOf, timeText } from "./clock.js";
import { menuView } from "./menu.js";
import { isFlat, readChart, valueText } from "./readings.js";

/** @import { Context } from "./chart.js" */
/** @import { Frame } from "./evidence.js" */
/** @import { Curve, Runs } from "./readings.js" */

const AXIS_HEIGHT = 26;
const AS_TEXT = "text";

/** @param {Frame} frame */
function axisFor({ recording, before, timeline, width, isNarrow, alertMs }) {
  if (timeline?.form === "wide" && !isNarrow) return timeline.axis;
  const { startMs } = recording;
  const beforeEndMs = before ? startMs + before.endMs - before.startMs : 0;
  const endMs = Math.max(recording.endMs, beforeEndMs);
  const range = { startMs, endMs, isFinished: alertMs !== null };
  return isNarrow ? axisOf(range, 16, width - 20, true) : axisOf(range, 184, width - 30, true);
}

/**
 * In an incident, flat charts go last. The order does not follow the playhead, or the charts would
 * jump. It is that of the moment at which a run opens: the alert, or the end of a replay.
 * @param {Frame} frame
 */
function chartsOf({ firstCharts, timeline, recording, before, alertMs }) {
  return chooseCharts(firstCharts, timeline?.charts ?? [], (chart) => {
    if (before) return isFlat(chart, recording) && isFlat(chart, before);
    return alertMs !== null && isFlat(chart, recording, alertMs);
  });
}

export class ChartsPane extends Canvas {
  /** @private */
  asText = new Disclosure(this.update);

  /** @param {Frame} frame */
  menu(frame) {
    const { t } = this;
    const { recording, before, alertMs, firstCharts, timeline } = frame;
    const inputs = [recording, before, alertMs, String(firstCharts), String(timeline?.charts)];
    return this.keep("menu", inputs, () => {
      const charts = chartsOf(frame);
      const options = [
        { value: "", text: t("evidence.go-to") },
        ...charts.map(({ name }) => ({ value: name, text: t(`evidence.chart.${name}`) })),
        { value: AS_TEXT, text: t("evidence.as-text") },
      ];
      // The reader may have scrolled away, and must be able to choose the same chart again.
      const clear = (/** @type {any} */ { currentTarget }) => {
        currentTarget.value = "";
      };
      return menuView(t("evidence.chart-count", { count: charts.length }), options, {
        "aria-label": t("evidence.go-to"),
        "onchange": (/** @type {any} */ { target }) => this.goTo(target),
        "onpointerdown": clear,
        "onblur": clear,
      });
    });
  }

  /**
   * Scrolls the pane, but not the page, to the chosen chart.
   * @private
   * @param {HTMLSelectElement} menu
   */
  goTo(menu) {
    this.asText.isOpen ||= menu.value === AS_TEXT;
    this.update();
    const chart = menu.closest(".evidence")?.querySelector(`[data-metric="${menu.value}"]`);
    if (chart instanceof HTMLElement) chart.offsetParent?.scrollTo(0, chart.offsetTop);
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t, asText } = this;
    const { recording, before, nowMs, width, clockMs, alertMs, firstCharts, timeline } = frame;
    const axis = axisFor(frame);
    const untilMs = nowMs - (nowMs - recording.startMs) % SECOND;
    const inputs = [recording, before, untilMs, recording.countAt(untilMs), width, axis.spanMs,
      axis.right, clockMs, alertMs, String(firstCharts), String(timeline?.charts), asText.isOpen];
    return this.keep("charts", inputs, () => {
      const context = { ...frame, t, axis, untilMs };
      const charts = chartsOf(frame);
      return h("div", { class: "metrics" },
        h("div", null,
          charts.map((chart) => chartView(context, readChart(chart, context, axis.columnMs))),
          axisView(context)),
        asText.render(t("evidence.as-text"), () => tableView(context, charts),
          { "data-metric": AS_TEXT }));
    });
  }
}

/** @param {Context} context */
function axisView({ t, axis, clockMs, width, timeline }) {
  const props = { "class": "metrics-axis", width, "height": AXIS_HEIGHT, "aria-hidden": true };
  if (timeline?.axis === axis) return h("svg", props, ticksView(t, { ...timeline, bottom: 0 }));
  return h("svg", props, ticksOf(axis, clockMs).map(({ x, text }) => {
    const half = measure(text, 12, 400) / 2;
    return label(text, clamp(x, half + 8, width - half - 16), AXIS_HEIGHT / 2, { colour: "soft" });
  }));
}

/**
 * Returns a table with a row for each line, and a column for each tick up to the playhead.
 * @param {Context & Runs} context
 * @param {ReturnType<typeof chooseCharts>} charts
 */
function tableView(context, charts) {
  const { t, axis, untilMs, clockMs } = context;
  const stepMs = Math.max(axis.tickMs, SECOND);
  const spanMs = untilMs - axis.startMs;
  const ends = Array.from({ length: Math.ceil(spanMs / stepMs) },
    (_, i) => Math.min((i + 1) * stepMs, spanMs));
  const rows = charts.flatMap((chart) => {
    const { lines, isSplit } = readChart(chart, context, stepMs);
    const cellsOf = (/** @type {Curve | undefined} */ curve) => ends.map((endMs) => {
      const sample = curve?.samples.find(({ ms }) => ms === endMs);
      return valueText(t, chart, sample?.value);
    });
    return lines.flatMap((line) => {
      const name = t(`evidence.chart.${chart.name}`) + (isSplit ? `: ${line.name}` : "");
      const own = [name, ...cellsOf(line.own)];
      if (!line.before) return [own];
      return [own, [t("evidence.before.value", { value: name }), ...cellsOf(line.before)]];
    });
  });
  const times = ends.map((endMs) => timeText(endMs, clockMs));
  return table(t("evidence.table"), [t("evidence.until"), ...times], rows);
}
