// A lesson's picture on a phone uses whole words, and gives the logs the width.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { readScene } from "../support/scene.js";

const PHONE = { width: 390, height: 372 };

async function lastScene(lines, frame) {
  const recording = await record(...lines);
  const stage = new Stage(translator("en"), () => {});
  stage.load(recording, { isSimplified: true });
  const scene = readScene(stage.view({ ...PHONE, time: recording.events.length, ...frame }));
  const of = (actor) => ({ within }) => within.actor?.includes(actor);
  return {
    ...scene,
    box: (actor) => scene.actors.find(of(actor)),
    words: (actor) => scene.texts.filter(of(actor)).map(({ name }) => name),
  };
}

test("each broker has its whole name, and its faults in sight", async () => {
  const faults = () => [{ label: "Unplug", icon: "power" }, { label: "Elect", icon: "elect" }];
  const { words, buttons } = await lastScene(["config replicas=2", "send tea"], { faults });
  assert.deepEqual(words("broker:B"), ["broker B", "follower, in sync"]);
  assert.deepEqual(buttons.map(({ name }) => name), ["Unplug A", "Elect A", "Unplug B", "Elect B"]);
});

test("a member names the partition of each position", async () => {
  const { words } = await lastScene(["config partitions=2", "send tea rice --partition 0",
    "send soup --partition 1", "consumer kitchen --group cooks", "rebalance", "seek latest"]);
  assert.deepEqual(words("kitchen").slice(0, 4),
    ["kitchen", "owns P0 P1", "P0 position 2", "P1 position 1"]);
});

test("the coordinator stands over the logs, and still lists what is owed a marker", async () => {
  const { box, words } = await lastScene(["config partitions=2", "producer till --transactional",
    "txn begin", "send tea --partition 0", "send rice --partition 1"]);
  assert.deepEqual(words("coordinator"),
    ["coordinator", "till", "open", "orders-0", "orders-1"]);
  assert.ok(box("broker:A").w > 0.95 * PHONE.width);
});

test("a lesson flags only the last stable offset, from its own boundary on", async () => {
  const { texts, copies } =
    await lastScene(["producer till --transactional", "txn begin", "send tea"]);
  const flags = texts.filter(({ name }) => /stable|watermark|HW/.test(name));
  assert.deepEqual(flags.map(({ name }) => name), ["last stable offset 0"]);
  assert.ok(Math.abs(flags[0].x - copies[0].x) < 8);
});

test("a member names its work, and the till's count does not pass for a total", async () => {
  const { words } = await lastScene(["producer till", "send tea", "send rice soup cake",
    "consumer kitchen --group cooks", "rebalance", "poll 1", "process"]);
  assert.equal(words("kitchen").at(-1), "did tea");
  assert.equal(words("till").at(-1), "last 3 acked");
});

test("a short picture stands in the middle", async () => {
  const { box } = await lastScene(["producer till", "send tea"]);
  const below = PHONE.height - box("broker:A").y - box("broker:A").h;
  assert.ok(Math.abs(box("till").y - below) < 5);
});

test("a message that is too wide for its lane takes two lines", async () => {
  const recording = await record("config partitions=2", "send tea", "consumer k --group cooks",
    "rebalance", "poll", "commit");
  const stage = new Stage(translator("en"), () => {});
  stage.load(recording, { isSimplified: true });
  const { index, label } = recording.events.find(({ kind }) => kind === "offset-commit");
  const lines = readScene(stage.view({ ...PHONE, width: 320, time: index + 1 })).texts
    .filter(({ within }) => within.message).map(({ name }) => name);
  assert.deepEqual([lines.length, lines.join(" ")], [2, label]);
});

test("two producers reach a cluster by lanes of their own", async () => {
  const { lines } = await lastScene(["config replicas=3", "producer till", "producer kiosk",
    "send tea --from till", "send rice --from kiosk"]);
  const laneOf = (client) => Math.max(...lines
    .find(({ within }) => within.wire?.includes(client)).points.map(([x]) => x));
  assert.ok(laneOf("till") - laneOf("kiosk") > 10);
});
