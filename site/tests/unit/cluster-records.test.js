// The records of one partition in Kafka mode: the producer's buffer, long logs and journeys.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Records } from "../../ui/cluster/records.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import { accountOf, selectRecord } from "../../ui/player/selection.js";
import { linesView } from "../../ui/playground/transcript.js";
import { describe } from "../../ui/stage/describe.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { apart, contains, readScene } from "../support/scene.js";

const t = translator("en");
const CLUSTER = "config replicas=3 partitions=3 min.insync.replicas=2; ";
const LOST_ACK = "load 6/s; wait 2s; fault Produce,drop-response,once; wait 20s";
const ZOMBIE = `${CLUSTER}producer p acks=1; load 6/s; wait 5s; isolate A --controller; wait 15s`;

const play = (script) => record("config mode=kafka", script.split("; "));

function draw(recording, frame, stage = new Records(t, () => {})) {
  stage.load(recording);
  return readScene(stage.view({ width: 900, height: 0, time: recording.events.length, ...frame }));
}

const words = ({ texts }, mark, value) =>
  texts.filter(({ within }) => within[mark] === value).map(({ name }) => name).join(" ");

test("a batch fills, flies, waits for its retry and flies again", async () => {
  const recording = await play("send tea rice --drop request; wait 1s");
  const at = (wanted) => words(draw(recording, { width: 360,
    time: recording.events.findLast(({ kind }) => kind === wanted).index + 1 }), "panel", "buffer");
  assert.match(at("buffer"), /idempotence on tea rice filling 82\/16,?384 B$/);
  assert.match(at("batch"), /tea rice in flight$/);
  assert.match(at("retry"), /tea rice will retry$/);
  assert.match(at("resend"), /tea rice in flight, try 2$/);
  assert.match(at("ack"), /no batch is waiting$/);
});

test("a full buffer shows the record that blocks, and then its exception", async () => {
  const script = "producer till buffer.memory=32768 max.block.ms=2000; fault Produce,delay=9s; "
    + "send tea; wait 1s; send rice; wait 1s; send soup";
  const panel = async (lines) => words(draw(await play(lines), { width: 360 }), "panel", "buffer");
  assert.match(await panel(script), /full.*tea in flight rice in flight soup send\(\) blocks$/);
  assert.match(await panel(`${script}; wait 3s`), /tea in flight .*soup BufferExhaustedException$/);
});

test("waiting batches pile up in the producer's card, the oldest at the bottom", async () => {
  const { texts, actors } =
    draw(await play("fault Produce,delay=9s; send tea; wait 1s; send rice; wait 1s"));
  const card = actors.find(({ name }) => name.includes("producer"));
  const [tea, rice] = ["tea", "rice"]
    .map((dish) => texts.find(({ name, within }) => within.batch && name === dish));
  assert.ok(contains(card, tea) && contains(card, rice));
  assert.ok(rice.y < tea.y);
});

test("a full buffer's batch fills it, and a record that finds no room lies outside", async () => {
  const script = "producer till buffer.memory=16384 max.block.ms=2000; fault Produce,delay=9s; "
    + "send tea; wait 1s; send rice";
  const boxesOf = ({ tag, props, children = [] }) => tag !== "rect" ? children.flatMap(boxesOf)
    : { x: props.x, y: props.y, w: props.width, h: props.height };
  const find = (node, name) => node.props?.[name] ? [node]
    : node.children?.flatMap((child) => find(child, name)) ?? [];
  for (const lines of [script, `${script}; wait 3s`]) {
    const stage = new Records(t, () => {});
    stage.load(await play(lines));
    const [panel] = find(stage.view({ width: 762, height: 400, time: Infinity }), "data-panel");
    const [well, tea, rice] = [panel, ...find(panel, "data-batch")].map((node) => boxesOf(node)[0]);
    assert.ok(contains(well, tea) && tea.h > well.h - 10);
    apart([well, rice]);
  }
  const full = await play(script.replace("; send rice", ""));
  assert.match(words(draw(full, { width: 762, height: 400 }), "panel", "buffer"), /tea in flight$/);
});

test("beside a pile the log names its batches, and no words overlap", async () => {
  const recording = await play("send tea; wait 1s; send rice soup; wait 1s; "
    + `fault Produce,delay=20s${"; send pie; wait 1s".repeat(7)}`);
  assert.equal(words(draw(recording), "bracket", 2), "one batch of 2");
  for (const [width, height] of [[320, 0], [762, 0], [762, 400]]) {
    for (const time of recording.starts) apart(draw(recording, { width, height, time }).texts);
  }
});

test("sequence numbers show where they decide, and a refusal ends with an append", async () => {
  const logOf = (scene) => words(scene, "log", "A/orders-0");
  assert.doesNotMatch(logOf(draw(await play("send tea; wait 1s"))), /seq/);
  assert.match(logOf(draw(await play("send tea --drop ack; wait 1s"))), /seq 0/);
  const recording = await play("send tea; wait 1s; fault Produce,error=NOT_ENOUGH_REPLICAS,once; "
    + "fault Produce,delay=1500ms,once; send rice; wait 500ms; send soup; wait 3s");
  const time = recording.events.findLastIndex(({ kind }) => kind === "refuse") + 1;
  assert.match(words(draw(recording, { time }), "actor", "broker:A"), /refused/);
  assert.doesNotMatch(words(draw(recording), "actor", "broker:A"), /refused/);
  assert.match(logOf(draw(recording)), /seq 2 soup/);
});

test("an order that is sent again is marked only if its first send failed", async () => {
  for (const [option, isMarked] of [[" --drop ack", true], ["", false]]) {
    const recording =
      await play(`producer p retries=0; send rice${option}; wait 1s; send rice; wait 1s`);
    const scene = draw(recording);
    assert.equal(words(scene, "offset", 1).includes("sent again"), isMarked);
    assert.equal(describe(t, recording.stateAt(Infinity))[0].includes("sent again"), isMarked);
    assert.doesNotMatch(words(scene, "panel", "buffer"), /Exception/);
  }
});

test("a lost request takes two lines between a buffer and its broker", async () => {
  const recording = await play("send tea rice; wait 1s; send pie --drop request; wait 5s");
  const { texts } = draw(recording, { width: 762, height: 340 });
  assert.match(texts.map(({ name }) => name).join(" "), /request lost/);
});

test("a phone draws both of two producers", async () => {
  const recording = await play("config replicas=3; producer till; producer kiosk");
  const scene = draw(recording, { width: 390 });
  assert.match(words(scene, "actor", "producer:till"), /^till/);
  assert.match(words(scene, "actor", "producer:kiosk"), /^kiosk/);
});

test("each broker says what it is to the partition that is open", async () => {
  const zombie = await play(ZOMBIE);
  assert.match(words(draw(zombie, { partition: "orders-0" }), "actor", "broker:A"), /zombie/);
  assert.match(words(draw(zombie, { partition: "orders-1" }), "actor", "broker:A"), /fenced/);
  const dark = draw(await play(`${CLUSTER}stop C; wait 1s; stop B; wait 1s; kill A; wait 12s; `
    + "restart C; wait 3s"), { partition: "orders-0" });
  assert.match(words(dark, "actor", "broker:A"), /killed.*ELR/);
  assert.match(words(dark, "actor", "broker:B"), /stopped.*ELR/);
  assert.match(words(dark, "actor", "broker:C"), /no leader/);
});

test("a growing recording is drawn like a whole one, without reading every record", async () => {
  const whole = await play(`${CLUSTER}load 9/s; wait 5s; consumer cook --group g; wait 20s`);
  const growing = new Recording({ ...whole.story, steps: [] });
  const [stage, frame] = [new Records(t, () => {}), { partition: "orders-1" }];
  for (const name of ["records", "copies", "batches", "reads"]) {
    for (const method of [Symbol.iterator, "keys", "values"]) {
      growing.stateAt(0)[name][method] = () => assert.fail(`reads all ${name}`);
    }
  }
  for (const event of whole.events) {
    if (growing.events.push(event) > 1) draw(growing, frame, stage);
  }
  assert.deepEqual(draw(growing, frame, stage).texts, draw(whole, frame).texts);
  assert.match(words(draw(whole, frame), "log", "B/orders-1"), /n224/);
});

for (const [fate, script, sentence] of [
  ["lost", `${ZOMBIE}; heal; wait 40s`, /A acknowledged it .* is lost.* no longer the leader/],
  ["duplicated",
    `producer p acks=1; consumer k --group g --rate 9/s auto.offset.reset=earliest; ${LOST_ACK}`,
    /retried because the connection closed.*without idempotence.*duplicate at offset/],
  ["failed", `producer p retries=0; ${LOST_ACK}`, /NetworkException.*is in the log/],
]) {
  test(`a ${fate} record of a load has its cell and its journey`, async () => {
    const recording = await play(script);
    const count = recording.events.length;
    const id = recording.stateAt(count).totals.get("all")[`${fate}Record`];
    const selected = selectRecord(recording, id, count);
    const { name, text } = accountOf(t, recording, selected, count);
    assert.ok(text.startsWith(`${name} was sent at `), text);
    assert.match(text, sentence);
    const scene = draw(recording, { selected, partition: selected.partition });
    assert.match(words(scene, "copy", selected.copy), new RegExp(name));
  });
}

test("the example of a skipped record says that it was skipped", async () => {
  const recording = await play("send a b c; consumer k --rate 1/s auto.offset.reset=earliest; "
    + "wait 1500ms; leave k");
  const count = recording.events.length;
  const { skippedRecord } = recording.stateAt(count).totals.get("all");
  const { text } = accountOf(t, recording, selectRecord(recording, skippedRecord, count), count);
  assert.match(text, /moved past it without processing it/);
});

test("a copy reads lost only if the totals count its record", async () => {
  for (const [script, lost, word] of [
    ["config replicas=3; send tea; wait 1s; crash B", 0, "erased"],
    ["config replicas=3; send tea; wait 1s; crash A", 0, "erased"],
    ["fault Produce,delay=9s; send tea; wait 1s; crash A", 0, "erased"],
    ["send tea; wait 1s; crash A", 1, "lost"],
  ]) {
    const recording = await play(script);
    const state = recording.stateAt(Infinity);
    const [id] = [...state.copies].find(([, { standing }]) => standing === "lost");
    assert.equal(state.totals.get("all").lost, lost, script);
    assert.equal(/\blost\b(?! power)/.test(describe(t, state).join(" ")), lost > 0, script);
    assert.match(words(draw(recording), "copy", id), new RegExp(word), script);
  }
});

test("a screen reader hears a batch's state in Thai", async () => {
  const state = (await play("producer p linger.ms=5000; send tea; wait 1s")).stateAt(Infinity);
  assert.match(describe(translator("th"), state).join("\n"), /1 record: กำลังเติม$/m);
});

test("a partition under load leaves a laptop's window room for the charts", async () => {
  const stage = new Records(t, () => {});
  const { texts } = draw(await play(`${CLUSTER}consumer k --group g; load 6/s; wait 9s; kill A; `
    + "wait 4s"), { width: 1032, partition: "orders-0" }, stage);
  assert.equal(stage.height(1032), 321);
  for (const text of texts) assert.ok(contains({ x: 0, y: 0, w: 1032, h: 321 }, text), text.name);
  apart(texts);
});

test("what Java says wraps like any other line of a transcript", async () => {
  const [{ text }] = (await play("producer p acks=1")).steps.slice(-1);
  assert.match(text, /Java says/);
  assert.equal(linesView(t, text).at(-1).tag, "p");
});
