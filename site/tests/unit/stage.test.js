// What the stage draws for each lesson's idea, and for logs and casts that do not fit.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import { describe } from "../../ui/stage/describe.js";
import { Stage } from "../../ui/stage/stage.js";
import { fit } from "../../ui/stage/text.js";
import { loadEngine } from "../support/engine.js";
import "../support/messages.js";
import { readScene } from "../support/scene.js";

let klog;
before(async () => {
  klog = await loadEngine();
});
after(() => klog.stop());

async function play(...lines) {
  const { story, errors } = await klog.play(lines.flat().join("\n"), { story: true });
  assert.deepEqual(errors, []);
  const recording = new Recording(story);
  const stage = new Stage(translator("en"), () => {});
  stage.load(recording);
  const at = (time, more) => {
    const scene = readScene(stage.view({ width: 762, height: 0, time, ...more }));
    return { ...scene, words: scene.texts.map(({ name }) => name),
      offsets: scene.copies.map(({ within }) => within.offset) };
  };
  return { recording, at, end: at(recording.events.length),
    last: (kind) => recording.events.findLastIndex((event) => event.kind === kind) };
}

const shows = ({ words }, ...wanted) =>
  assert.deepEqual(wanted.filter((word) => !words.includes(word)), [], words.join(" | "));
const sends = (count, record = () => "tea") =>
  Array.from({ length: count }, (_, i) => `send ${record(i)}`);

test("a message travels, and changes nothing until it arrives", async () => {
  const { at, last } = await play("send tea", "consumer kitchen", "poll");
  const response = last("fetch");
  const progress = (part, more) => {
    const { x, y } = at(response + part, more).chips.find(({ within }) => within.message);
    return x + y; // its wire leads to the right and then down
  };
  assert.ok(progress(0.1) < progress(0.4) && progress(0.4) < progress(0.7));
  assert.ok(progress(0.7) < progress(1));
  assert.equal(progress(0.1, { isCalm: true }), progress(1));
  shows(at(response + 0.74), "position 0");
  shows(at(response + 0.75), "position 1", "polled");
});

test("the wires end at the current leader, and a broker that is off has none", async () => {
  const { end } = await play("config replicas=3", "send tea", "replicate", "crash A", "elect B");
  assert.deepEqual(end.lines.map(({ within }) => within.wire).sort(),
    ["broker:C broker:B", "producer:app broker:B"]);
});

test("only what the script uses is drawn", async () => {
  const { end } = await play("send tea");
  assert.deepEqual(end.actors.map(({ name }) => name), ["actor broker:A", "actor producer:app"]);
  assert.deepEqual(end.words.filter((word) => /segment|watermark|window|old/.test(word)), []);
});

test("a doubled order and a lost one stay on the stage", async () => {
  shows((await play("consumer kitchen", "send tea --drop ack", "resend", "poll", "process")).end,
    "1st ack lost", "duplicate", "did tea twice");
  shows((await play("config replicas=2", "send rice", "crash A", "elect B", "send soup",
    "restart A", "replicate")).end, "acked, lost: rice");
});

test("each lesson's idea is on the log", async () => {
  shows((await play("send tea", "roll", "wait 2d", "send rice")).end,
    "segment 1 · 72 bytes", "2 d old", "new");
  shows((await play("producer app --idempotent", sends(7))).end,
    "dedup window: 5 batches, seq 2..6");
  shows((await play("config cleanup.policy=compact", "send a=tea a=rice", "roll", "compact")).end,
    "removed");
});

test("a long log shows its newest offsets, or those of the event, with flags at the edge",
  async () => {
    const { at, end, last } = await play("consumer kitchen", sends(40), "lookup 7", "send rice");
    assert.equal(end.offsets.at(-1), 40);
    shows(end, `earlier offsets: ${end.offsets[0]}`, "‹ position 0");
    assert.ok(at(last("lookup") + 1).offsets.includes(7));
  });

test("a run of removed records is one gap", async () => {
  const { end } = await play("config cleanup.policy=compact", sends(30, (i) => `a=v${i}`), "roll",
    "compact");
  shows(end, "0–28", "× 29", "v29");
});

test("the state as text has what the picture has", async () => {
  const { recording } = await play("config replicas=2", "send tea --acks all", "consumer kitchen");
  assert.deepEqual(describe(translator("en"), recording.stateAt(Infinity)), [
    "Broker A (leader, epoch 0) has orders-0 with log start 0, log end 1 and high watermark 0. "
      + "Records by offset: 0 tea (not committed).",
    "Broker B (follower, in sync) has orders-0 with log start 0, log end 0 and high watermark 0.",
    "A request of app waits at A.",
    "kitchen is at position 0 in orders-0.",
  ]);
});

test("a recording goes back to the same state", async () => {
  const { recording } = await play("send tea", "crash", "tear 9", "restart", "send rice");
  const states = [0, 5, 8].map((count) => structuredClone(recording.stateAt(count)));
  recording.stateAt(Infinity);
  assert.deepEqual([8, 5, 0].map((count) => structuredClone(recording.stateAt(count))),
    states.reverse());
});

test("a shortened Thai word keeps its marks with their letters", () => {
  assert.equal(fit("ข้าวซอยไก่", 15), "ข้…");
});

const KITCHENS = (count) =>
  Array.from({ length: count }, (_, i) => `consumer k${i + 1} --group cooks`);

test("a consumer of several partitions lists the order of sending and of processing", async () => {
  const { end } = await play("config partitions=2", "consumer kitchen", "send tea --partition 1",
    "send rice --partition 0", "poll", "process");
  const list = (name) => end.texts.filter(({ within }) => within.list === name && within.chip)
    .map((text) => text.name);
  assert.deepEqual([list("sent"), list("done")], [["tea", "rice"], ["rice", "tea"]]);
});

test("a partition that ends before the offsets in view does not look empty", async () => {
  shows((await play("config partitions=2", "send rice --partition 1",
    sends(20, () => "tea --partition 0"))).end, "‹ 1 earlier");
});

test("four members of three partitions fit a phone, and one is idle", async () => {
  const { at, recording } = await play("config partitions=3", "send tea --partition 0",
    KITCHENS(4), "rebalance");
  for (const width of [320, 390]) {
    const scene = at(recording.events.length, { width });
    shows(scene, "k1", "k4", "P0 · lag 1", "P2 · lag 0", "idle", "gen 1", "stable", "lag 1");
    assert.ok(scene.actors.every(({ y, h }) => y + h <= 320));
  }
});

test("an eager rebalance takes every line away, and a cooperative one only one", async () => {
  const fewestLines = async (assignor) => {
    const { at, recording } = await play(
      `config partitions=3 partition.assignment.strategy=${assignor}`, KITCHENS(2), "rebalance",
      "consumer k3 --group cooks", "rebalance");
    return Math.min(...recording.events.slice(recording.startOf(4)).map(({ id }) =>
      at(id).lines.filter(({ within }) => within.standing === "owned").length));
  };
  assert.deepEqual([await fewestLines("range"), await fewestLines("cooperative-sticky")], [0, 2]);
});

test("a commit that the member itself refuses shows on its tile", async () => {
  shows((await play("send tea", KITCHENS(1), "poll", "wait 301s", "process", "commit")).end,
    "commit refused");
});

test("a frozen member keeps its claim, has its work repeated and its commit refused", async () => {
  const { at, end, recording } = await play("config partitions=2", "send tea --partition 1",
    KITCHENS(2), "rebalance", "poll --from k2", "process --from k2", "freeze k2", "wait 46s",
    "rebalance", "poll --from k1", "process --from k1", "thaw k2", "commit --from k2");
  const count = recording.startOf(12);
  shows(at(count), "frozen", "out of the group", "thinks it has P1", "tea repeated");
  shows(end, "commit refused");
  const text = describe(translator("en"), recording.stateAt(count));
  for (const line of ["k2, of group cooks: out of the group, frozen.",
    "k2 believes that it still owns orders-1.", "Group cooks is stable, in generation 2.",
    "Group cooks has a lag of 1 in orders-1."]) assert.ok(text.includes(line), line);
});
