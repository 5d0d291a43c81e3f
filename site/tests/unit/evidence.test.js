// The evidence tabs, drawn from small stories.

import assert from "node:assert/strict";
import { test } from "node:test";

import { chooseCharts } from "../../ui/evidence/catalogue.js";
import { ChartsPane } from "../../ui/evidence/charts-pane.js";
import { timeText } from "../../ui/evidence/clock.js";
import { LogsPane } from "../../ui/evidence/logs-pane.js";
import { readChart } from "../../ui/evidence/readings.js";
import { groupsView } from "../../ui/evidence/tools.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import "../support/controls.js";
import { catalogue } from "../support/messages.js";

const t = translator("en");
const CHARTS = __KLOG_EVIDENCE__.charts;
const START_MS = 1_700_000_000_000;

const event = (second, ...changes) => ({ timeMs: START_MS + second * 1000, changes });
const metric = (second, chart, value, line = "") =>
  event(second, { table: "metrics", id: `${chart}/${line}`, set: { chart, line, value } });
function logLine(second, actor, level = "INFO") {
  const set = { actor, level, timeMs: START_MS + second * 1000, error: null, text: `at ${second}` };
  return event(second, { table: "logLines", id: String(second), set });
}
const storyOf = (events) => ({ setup: [], steps: [[event(0), ...events]], complete: true });
const record = (...events) => new Recording(storyOf(events));

function frameAt(recording, second, more) {
  const nowMs = START_MS + second * 1000;
  return { recording, nowMs, count: recording.countAt(nowMs), width: 760, isNarrow: false,
    timeline: null, firstCharts: [], clockMs: null, alertMs: START_MS, before: null, ...more };
}
function read(name, recording, second, { columnMs = 1000, before = null } = {}) {
  const runs = { recording, before, untilMs: START_MS + second * 1000 };
  return readChart({ name, ...CHARTS[name] }, runs, columnMs);
}
const valuesOf = (chart) => chart.lines[0].own.samples.map(({ value }) => value);
const words = (node) => typeof node === "string" ? node : node.children.map(words).join("");
function textsOf(node, tag) {
  if (typeof node === "string") return [];
  return node.tag === tag ? [words(node)] : node.children.flatMap((child) => textsOf(child, tag));
}

test("a time is a time of day, or else the time since the start", () => {
  assert.equal(timeText(70_900, 19 * 3_600_000), "19:01:10");
  assert.equal(timeText(61_000, 24 * 3_600_000 - 60_000), "00:00:01");
  assert.equal(timeText(5000, 0), "00:00:05");
  assert.equal(timeText(70_000, null), "1:10");
  assert.equal(timeText(25 * 3_600_000, null), "25:00:00");
});

test("every chart has a name", () => {
  const messages = catalogue("en");
  assert.deepEqual(Object.keys(CHARTS).filter((name) => !messages[`evidence.chart.${name}`]), []);
});

test("the author's charts come first, and the timeline's are left out", () => {
  const charts = chooseCharts(["repeated", "unknown", "failed"], ["lag", "acknowledged"]);
  assert.deepEqual(charts.slice(0, 4).map(({ name }) => name),
    ["repeated", "failed", "partition-lag", "processed"]);
});

test("in an incident, flat charts go last, unless the author has put them first", () => {
  const recording = record(metric(1, "slowest-ack", 8), metric(5, "missing", 1), event(60));
  const assertFirst = (more, names) => {
    const frame = frameAt(recording, 2, { firstCharts: ["failed"], ...more });
    const options = textsOf(new ChartsPane(t, () => {}).menu(frame), "option");
    assert.deepEqual(options.slice(1, 4), names.map((name) => t(`evidence.chart.${name}`)));
  };
  assertFirst({ alertMs: START_MS + 10_000 }, ["failed", "missing", "lag"]);
  assertFirst({ before: record(metric(50, "repeated", 3)) }, ["failed", "repeated", "missing"]);
  assertFirst({ alertMs: null }, ["failed", "lag", "partition-lag"]);
});

test("nothing after the playhead changes a chart, a log or a menu", () => {
  const past = [metric(1, "lag", 40), metric(2, "processed", 3), logLine(3, "till")];
  const future = [metric(11, "lag", 9000), metric(11, "processed", 80),
    metric(11, "partition-lag", 7, "orders-5"), logLine(11, "late", "ERROR")];
  for (const Pane of [ChartsPane, LogsPane]) {
    const draw = (events, second) => {
      const frame = frameAt(record(...events, event(60)), second);
      const pane = new Pane(t, () => {});
      return JSON.stringify([pane.menu(frame), pane.view(frame)]);
    };
    assert.equal(draw([...past, ...future], 10.9), draw(past, 10.9));
    assert.notEqual(draw([...past, ...future], 11), draw(past, 11));
  }
});

test("a rate is averaged over the seconds that have passed", () => {
  const recording = record(metric(1, "processed", 6), metric(4, "processed", 0));
  assert.deepEqual(valuesOf(read("processed", recording, 9)), [6, 6, 6, 4.5, 3.6, 3, 2, 1, 0]);
  assert.deepEqual(valuesOf(read("processed", recording, 20, { columnMs: 10_000 })), [1.8, 0]);
});

test("a wide column keeps a spike, and the reading is that of the playhead", () => {
  const recording = record(metric(1, "lag", 2), metric(13, "lag", 90), metric(14, "lag", 1));
  const chart = read("lag", recording, 15, { columnMs: 10_000 });
  assert.deepEqual(valuesOf(chart), [2, 90]);
  assert.equal(chart.lines[0].own.latest, 1);
});

test("both runs share a scale, and each keeps the lines that the other lacks", () => {
  const before = record(metric(50, "partition-lag", 900, "orders-10"));
  const recording = record(metric(1, "partition-lag", 4, "orders-2"));
  const { top, lines } = read("partition-lag", recording, 5, { before });
  assert.equal(top, 900);
  assert.deepEqual(lines.map((line) => [line.name, line.own?.latest, line.before?.latest]),
    [["orders-2", 4, undefined], ["orders-10", undefined, 900]]);
});

test("a growing recording is not read again, and a second is drawn once", () => {
  const events = [metric(1, "lag", 2)];
  const recording = record(...events);
  const pane = new ChartsPane(t, () => {});
  assert.equal(pane.view(frameAt(recording, 1)), pane.view(frameAt(recording, 1.5)));
  Object.defineProperty(recording.events[1], "changes", { get: () => assert.fail("read again") });
  recording.append(storyOf([...events, metric(2, "lag", 7)]), []);
  assert.deepEqual(valuesOf(read("lag", recording, 2)), [2, 7]);
});

test("a log drops its oldest lines only while it follows the newest", () => {
  const recording = record(...Array.from({ length: 500 }, (_, i) => logLine(i + 1, "till")));
  const pane = new LogsPane(t, () => {});
  const endsAt = (second) => {
    const lines = textsOf(pane.view(frameAt(recording, second)), "p");
    return [lines[0], lines.at(-1)];
  };
  assert.deepEqual(endsAt(250), ["at 101", "at 250"]);
  pane.isFollowing = false;
  assert.deepEqual(endsAt(500), ["at 101", "at 500"]);
  assert.deepEqual(endsAt(20), ["at 1", "at 20"]);
});

test("a group's rows are in order, and a failed tool prints only its error", () => {
  const offsets = [10, 2].map((partition) => ({ table: "groupOffsets", id: String(partition),
    set: { group: "g", topic: "t", partition, currentOffset: null, logEndOffset: 0 } }));
  const state = (set) => ({ table: "groupStates", id: "g", set });
  const recording = record(event(1, state({ group: "g", available: true }), ...offsets),
    event(2, state({ available: false, notice: "Timed out." })));
  const rows = textsOf(groupsView(t, recording.stateAt(2)), "tr");
  assert.deepEqual(rows.slice(1, 3), ["gt2-0----", "gt10-0----"]);
  assert.equal(words(groupsView(t, recording.stateAt(3))),
    "$ kafka-consumer-groups --describe --group gTimed out.");
});
