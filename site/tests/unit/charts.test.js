// The time axis, the charts and the totals of the cluster view.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { Series } from "../../ui/cluster/charts/series.js";
import { Timeline } from "../../ui/cluster/charts/timeline.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import { loadEngine } from "../support/engine.js";
import { text } from "../support/messages.js";
import { playable, randomKafkaScript } from "../support/random-script.js";
import { SLACK, contains, gap, readScene } from "../support/scene.js";
import { ciTest, sample } from "../support/tier.js";

const klog = await loadEngine();
after(() => klog.stop());

const record = async (lines, lang = "en") =>
  new Recording((await playable(klog, lines.join("\n"), lang)).story);
const CLUSTER = "config mode=kafka replicas=3 partitions=3 min.insync.replicas=2";
const START = [CLUSTER, "consumer k --group g --rate 5/s", "load 3/s", "wait 10s"];
const killed = await record([...START, "kill A", "wait 20s"]);

function frameAt(recording, ms, more) {
  const { startMs, endMs } = recording;
  const nowMs = Math.min(startMs + ms, endMs);
  return { recording, startMs, endMs, nowMs, count: recording.countAt(nowMs), width: 1030,
    ...more };
}
const timeline = (lang = "en") => new Timeline(translator(lang));
const all = (node, tag) => typeof node === "string" ? []
  : [...node.tag === tag ? [node] : [], ...node.children.flatMap((child) => all(child, tag))];
const words = (node) => typeof node === "string" ? node : node.children.map(words).join("");
const labelsOf = (frame, chart) => readScene(timeline().picture(frame).svg).texts
  .filter(({ within }) => within.chart === chart).map(({ name }) => name);

/** Fails if labels or flags overlap, are cut, or leave the picture. */
function assertFits(frame, lang, name) {
  const { svg } = timeline(lang).picture(frame);
  const { texts, chips } = readScene(svg);
  assert.doesNotMatch(JSON.stringify(svg), /NaN|Infinity|undefined/, name);
  const shapes = [...chips, ...texts.filter(({ within }) => !within.chip)];
  shapes.forEach((shape, i) => {
    const about = `${name}, ${lang}, ${frame.width} px: ${shape.name}`;
    assert.doesNotMatch(shape.name, /…/, about);
    assert.ok(contains({ x: 0, y: 0, w: svg.props.width, h: svg.props.height }, shape), about);
    assert.equal(shapes.slice(0, i).find((it) => gap(it, shape) < -SLACK)?.name, undefined, about);
  });
}

const LESSON = { isRow: true, isCompact: true, width: 380 };

test("a lesson's axis has the longest wait and the fault, and no totals or table", () => {
  const frame = frameAt(killed, Infinity, LESSON);
  const [slowestAck] = labelsOf(frameAt(killed, Infinity), "slowest").slice(3);
  assert.deepEqual(labelsOf(frame, "slowest"), ["Longest wait", slowestAck]);
  const view = timeline().view(frame);
  assert.deepEqual(all(view, "title").map(words), ["A killed"]);
  assert.deepEqual([...all(view, "button"), ...all(view, "ul")], []);
  for (const lang of ["en", "th"]) {
    for (const width of [200, 316, 500]) assertFits({ ...frame, width }, lang, "a lesson");
  }
});

test("the runs of a slider share both axes of a lesson's chart", async () => {
  const short = await record([...START, "kill A", "wait 4s"]);
  const pictureOf = (recording, peers) =>
    timeline().picture(frameAt(recording, 13_000, { ...LESSON, peers })).svg;
  assert.deepEqual(pictureOf(short, [killed]), pictureOf(killed));
  assert.notDeepEqual(pictureOf(short), pictureOf(killed));
});

test("a stall is named, and the spikes after it have their values", () => {
  const samples = [...killed.stateAt(Infinity).samples.values()];
  const most = (field) => Math.max(...samples.map((each) => each[field]));
  const frame = frameAt(killed, Infinity);
  assert.deepEqual(labelsOf(frame, "acknowledged").slice(1),
    ["3/s", `${most("acknowledged")}/s`, text("en", "cluster.charts.stall")]);
  assert.deepEqual(labelsOf(frame, "slowest").slice(3),
    [`${Math.round(most("slowestAckMs") / 100) / 10} s`, text("en", "cluster.charts.waiting")]);
  assert.equal(labelsOf(frame, "lag").at(-1), String(most("lag")));
});

test("a peak reads the same however many seconds share a column", () => {
  const samples = [...killed.stateAt(Infinity).samples.values()];
  const most = (field) => Math.max(...samples.map((each) => each[field]));
  for (const width of [390, 1030]) {
    for (const minutes of [1, 5]) { // the axis of a run that has gone on
      const frame = frameAt(killed, Infinity, { width, endMs: killed.startMs + minutes * 60_000 });
      const { columnMs } = timeline().picture(frame).layout.axis;
      const series = new Series(killed);
      series.catchUp();
      const columns = series.columns(killed.startMs, killed.endMs, columnMs);
      assert.equal(Math.max(...columns.map(({ peakLag }) => peakLag)), most("lag"));
      assert.equal(Math.max(...columns.map(({ peakRate }) => peakRate)), most("acknowledged"));
    }
    const frame = frameAt(killed, Infinity, { width, endMs: killed.startMs + 120_000 });
    assert.equal(labelsOf(frame, "lag").at(-1), String(most("lag")), `${width} px`);
  }
});

test("a loss has a flag, and the totals count what consumers skip", async () => {
  const recording = await record(["config mode=kafka replicas=3", "producer p acks=1", "load 1/s",
    "consumer k --group g --rate 0.2/s", "wait 12s", "leave k", "isolate A --controller",
    "wait 12s"]);
  const frame = frameAt(recording, Infinity);
  const flags = all(timeline().picture(frame).svg, "g").map(({ props }) => props?.["data-chip"]);
  assert.ok(flags.includes("lost") && flags.includes("skip"), String(flags));
  const totals = all(timeline().view(frame), "li").map(words);
  assert.match(totals.at(-2), /^[1-9] skipped$/);
  assert.equal(totals.at(-1), "0 processed twice");
});

test("a higher load that lasts is no spike", async () => {
  const recording = await record([...START, "load 10/s", "wait 5s"]);
  assert.deepEqual(labelsOf(frameAt(recording, Infinity), "acknowledged").slice(1), ["10/s"]);
});

test("the picture does not depend on what follows the playhead, even once seen", async () => {
  const healthy = await record([...START, "wait 20s"]);
  const seen = timeline();
  seen.view(frameAt(killed, Infinity));
  assert.deepEqual(seen.picture(frameAt(killed, 9999)).svg,
    timeline().picture(frameAt(healthy, 9999)).svg);
});

test("within a second only the playhead moves", () => {
  const charts = timeline();
  const [a, b, c] = [5100, 5900, 6000].map((ms) => charts.view(frameAt(killed, ms)));
  const xOf = (view) => all(view, "div").find(({ props }) => props.moveTo).props.moveTo[0];
  assert.equal(all(a, "svg")[0], all(b, "svg")[0]);
  assert.notEqual(all(b, "svg")[0], all(c, "svg")[0]);
  assert.ok(xOf(a) < xOf(b));
});

test("columns of any duration add up to the totals, also as the story grows", async () => {
  const whole = await record([...START, "wait 500ms", "kill A", "wait 12500ms", "load 0",
    "wait 20s"]);
  const { startMs, endMs } = whole;
  for (const columnMs of [1000, 5000, 60_000]) {
    const growing = { startMs, story: whole.story, events: [] };
    const series = new Series(growing);
    for (const event of whole.events) {
      growing.events.push(event);
      series.catchUp();
      series.columns(startMs, endMs, columnMs);
    }
    const columns = series.columns(startMs, endMs, columnMs);
    assert.equal(columns.reduce((sum, each) => sum + each.acknowledged, 0),
      whole.stateAt(Infinity).totals.get("all").acknowledged);
  }
});

test("a mark that is reworded stays one mark", async () => {
  const recording = await record(["config mode=kafka replicas=2 partitions=6", "wait 1s", "stop A",
    "wait 1s"]);
  const series = new Series(recording);
  series.catchUp();
  const rows = [...recording.stateAt(Infinity).marks.values()];
  const changes = recording.events.flatMap((event) => event.changes);
  assert.ok(changes.filter(({ table }) => table === "marks").length > rows.length);
  const essence = (marks) => marks.map(({ timeMs, label }) => `${timeMs} ${label}`).sort();
  assert.deepEqual(essence(series.marks), essence(rows));
});

test("a sample that is removed leaves the lag of the one before", () => {
  const changes = [["0", { second: 0, lag: 2 }], ["1", { second: 1, lag: 9 }], ["1", null]]
    .map(([id, set]) => ({ table: "samples", id, set }));
  const series = new Series({ startMs: 0, story: { setup: [] }, events: [{ changes }] });
  series.catchUp();
  assert.deepEqual(series.columns(0, 2000, 1000).map(({ lag }) => lag), [2, 2]);
});

ciTest("from 50 ms to ten days the axis is readable, and the drawing stays small", async () => {
  for (const recording of [killed, await record([CLUSTER, "send tea", "wait 50ms"])]) {
    for (let ms = 50; ms <= 10 * 86_400_000; ms = Math.ceil(ms * 1.4)) {
      for (const width of [320, 1030]) {
        const endMs = recording.startMs + ms;
        const frame = frameAt(recording, 0, { width, endMs, nowMs: endMs });
        for (const lang of ["en", "th"]) assertFits(frame, lang, `${ms} ms`);
        const ticks = labelsOf(frame);
        assert.ok(ticks.length >= 2 && new Set(ticks).size === ticks.length, `${ms}: ${ticks}`);
        assert.ok(JSON.stringify(timeline().picture(frame).svg).length < 20_000);
      }
    }
  }
});

test("an arrow key moves by a second, and the input reaches both ends", () => {
  const asked = [];
  const frame = frameAt(killed, 12_300,
    { endMs: killed.startMs + 20_500, onScrub: (ms) => asked.push(ms - killed.startMs) });
  const [{ props }] = all(timeline().view(frame), "input");
  assert.equal(props["aria-valuetext"], "12 s");
  for (const value of [0, Number(props.value) + 1, props.max]) props.oninput({ target: { value } });
  assert.deepEqual(asked, [0, 13_000, 20_500]);
});

test("the text form has the values and the marks up to the playhead", () => {
  const charts = timeline();
  const frame = frameAt(killed, 14_000);
  all(charts.view(frame), "button")[0].props.onclick();
  const rows = all(charts.view(frame), "tr").map(({ children }) => children.map(words));
  assert.deepEqual(rows.slice(1).filter((row) => row[4]).map((row) => [row[0], row[4]]),
    [["3 s", "group starts reading"], ["10 s", "A killed"]]);
  assert.deepEqual(rows.at(-1).slice(0, 2), ["13 s", "0/s"]);
});

test("only a total that has gone wrong is a button, which leads to such a record", async () => {
  const recording = await record([CLUSTER, "producer p acks=1", "send tea --drop ack", "wait 2s"]);
  const onRecord = (id) => asked.push(recording.stateAt(Infinity).records.get(id).value);
  const asked = [];
  const buttons = all(timeline().view(frameAt(recording, Infinity, { onRecord })), "button");
  assert.deepEqual(buttons.map(words), ["1 duplicated"]);
  buttons[0].props.onclick();
  assert.deepEqual(asked, ["tea"]);
});

test("the compact form has the one chart that the story is about", async () => {
  const slow = await record([CLUSTER, "consumer k --group g --rate 1/s", "load 5/s", "wait 30s"]);
  const chartsOf = (recording) =>
    timeline().picture(frameAt(recording, 0, { isCompact: true })).layout.charts;
  assert.deepEqual([killed, slow].map(chartsOf), [["slowest"], ["lag"]]);
});

ciTest("in random stories, labels and flags fit and never overlap", async () => {
  for (const seed of sample(Array.from({ length: 20 }, (_, i) => i))) {
    const lang = seed % 3 ? "en" : "th";
    const recording = await record([randomKafkaScript(seed)], lang);
    for (const form of [{ width: 320 }, { width: 390, isCompact: true, buttons: "Play" },
      { width: 700 }, { width: 760 }, { width: 1030 }]) {
      for (let ms = 0; ms < recording.endMs - recording.startMs + 3000; ms += 3000) {
        assertFits(frameAt(recording, ms, form), lang, `seed ${seed} at ${ms} ms`);
      }
    }
  }
});

const busyMember = (protocol, rate = "0") => [CLUSTER.replace("partitions=3", "partitions=6"),
  `consumer k1 --group g group.protocol=${protocol}`, "wait 1s",
  `consumer k2 --group g group.protocol=${protocol}`, "wait 15s",
  "load 6/s", `rate k2 ${rate}`, "wait 5s",
  `consumer k3 --group g group.protocol=${protocol}`, "wait 20s", "rate k2 50/s", "wait 15s"];
const AS_LESSON = { isRow: true, isCompact: true, isFinished: true };

ciTest("a lesson draws who owns what, if a member joins while another is stuck", async () => {
  const wordsAt = (recording, ms) =>
    timeline().picture(frameAt(recording, ms, AS_LESSON)).svg.props["aria-label"];
  const classic = await record(busyMember("classic"));
  assert.match(wordsAt(classic, Infinity), /k1: .*P0 P1 P2; no partitions for \d\d s; P0 P1, k2/);
  assert.match(wordsAt(classic, 31_000), /stuck, holds P3 P4 P5, k3: no partitions for 10 s$/);
  const consumer = await record(busyMember("consumer"));
  assert.match(wordsAt(consumer, Infinity), /P0 P1 P2; P0 P1, k2: .* s; P2; P2 P5$/);
  for (const lang of ["en", "th"]) {
    assertFits(frameAt(consumer, Infinity, { ...AS_LESSON, width: 320 }), lang, "owners");
  }
  const healthy = await record(busyMember("classic", "50/s"));
  assert.deepEqual(labelsOf(frameAt(healthy, Infinity, AS_LESSON), "owners"), []);
});
