// An event redraws only what it changes, and nothing is redrawn while something moves.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";

// No test here loads extras.js, so they also check that a story of one partition draws without it.
const SCRIPT = ["config replicas=3", "consumer kitchen", "send tea", "replicate", "poll", "process",
  "commit", "send rice --drop ack", "replicate", "crash A", "elect B"];

const CRASH = { name: "power", label: "Crash", icon: "power", disabled: false, press() {} };

function stageOf(recording) {
  const stage = new Stage(translator("en"), () => {});
  stage.load(recording);
  return (time, fault = CRASH) =>
    stage.view({ width: 762, height: 400, time, faults: () => [{ ...fault }] });
}

/** Lists the elements that render() must visit: those that are not the same at the same place. */
function visited(next, old) {
  if (next === old || typeof next === "string") return [];
  return [next, ...next.children.flatMap((child, i) => visited(child, old?.children?.[i]))];
}
const isShape = ({ tag }) => ["rect", "text", "path", "polyline"].includes(tag);

test("an append draws its own cell, and keeps the rest of the picture", async () => {
  const recording = await record(SCRIPT);
  const at = stageOf(recording);
  const { index } = recording.events.findLast(({ kind }) => kind === "append");
  const before = at(index);
  const after = at(index + 1);
  const redrawn = visited(after, before);
  assert.equal(redrawn.filter(({ props }) => props["data-copy"]).length, 1);
  assert.ok(redrawn.filter(isShape).length < visited(after).filter(isShape).length / 5);
});

test("while a chip, a cell or a flag moves, no shape is drawn", async () => {
  const recording = await record(SCRIPT);
  const at = stageOf(recording);
  const moving = new Set();
  for (const { index, kind } of recording.events) {
    for (const progress of [0.2, 0.8]) {
      const before = at(index + progress);
      const redrawn = visited(at(index + progress + 0.1), before);
      assert.deepEqual(redrawn.filter(isShape), [], kind);
      if (redrawn.some(({ props }) => props.moveTo)) moving.add(kind);
    }
  }
  for (const kind of ["produce", "append", "high-watermark"]) assert.ok(moving.has(kind), kind);
});

test("the fault buttons are redrawn when a fault changes within a moment", async () => {
  const recording = await record(SCRIPT);
  const at = stageOf(recording);
  const end = recording.events.length;
  const before = at(end);
  const after = at(end, { ...CRASH, disabled: true });
  const buttons = visited(after, before).filter(({ tag }) => tag === "button");
  assert.deepEqual(buttons.map(({ props }) => props["aria-disabled"]), [true, true, true]);
});

test("a picture of reused parts equals one that is drawn afresh", async () => {
  const recording = await record(SCRIPT);
  const at = stageOf(recording);
  for (let time = 0; time <= recording.events.length; time += 0.5) {
    assert.equal(JSON.stringify(at(time)), JSON.stringify(stageOf(recording)(time)), `${time}`);
  }
});
