// A picture agrees with its words: where flags point, what is red, and what a card says.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { describe } from "../../ui/stage/describe.js";
import { chipForms, fitChip } from "../../ui/stage/marks.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { readScene } from "../support/scene.js";

const t = translator("en");
const WIDTHS = [320, 390, 762, 1100];
const nodesOf = (node) => node.tag ? [node, ...node.children.flatMap(nodesOf)] : [];

async function draw(lines, width = 762) {
  const recording = await record(lines);
  const stage = new Stage(t, () => {});
  stage.load(recording, { isSimplified: true });
  const root = stage.view({ width, height: 0, time: recording.events.length, isSimplified: true });
  const { texts } = readScene(root);
  const nodes = nodesOf(root);
  return { texts, nodes, state: recording.stateAt(Infinity),
    words: (name, value) => texts.filter(({ within }) => value ? within[name] === value
      : name in within).map((text) => text.name),
    hasRed: nodes.some(({ props }) => /differs|cut/.test(`${props.fill} ${props.stroke}`)) };
}

const sends = (count) => Array.from({ length: count }, (_, i) => `send t${i}`);
const COOKED = ["send tea rice", "consumer k", "poll", "process"];

test("a position and a committed offset point at the offset that they name", async () => {
  for (const [count, ...lines] of [
    [2, sends(3), "consumer k", "poll 1", "commit", "poll 1"],
    [2, sends(3), "consumer k", "poll", "commit"],
    [2, sends(30), "consumer k", "poll", "commit"],
    [1, "config replicas=2", "send tea", "replicate", "consumer k --group g", "rebalance", "poll",
      "commit"],
    [1, "send tea", "consumer k --group g", "rebalance", "poll", "commit"],
  ]) {
    for (const width of WIDTHS) {
      const { nodes, texts } = await draw(lines.flat(), width);
      const tips = nodes.filter(({ props }) => props["data-tip"]);
      assert.equal(tips.length, count, `${lines} at ${width} px`);
      for (const { props } of tips) {
        const [offset] = /\d+$/.exec(props["data-tip"]);
        const axis = texts.find(({ name }) => name.replace("offset ", "") === offset);
        assert.equal(Math.round(parseFloat(props.d.slice(1)) - axis.x - axis.w / 2) + 0, 0);
      }
    }
  }
});

test("a flag whose offset is out of view points at no other", async () => {
  const { nodes, texts } = await draw([sends(30), "consumer k", "poll 1", "commit", "poll"].flat());
  assert.ok(texts.some(({ name }) => name === "‹ committed 1"));
  assert.deepEqual(nodes.flatMap(({ props }) => props["data-tip"] ?? []), ["position 30"]);
});

test("red is for damage, and not for what was asked for", async () => {
  const open = ["producer till --transactional", "consumer k --isolation read_committed",
    "txn begin", "send tea"];
  for (const [hasRed, ...lines] of [
    [false, COOKED, "seek 0", "poll", "process"],
    [true, COOKED, "consumer k", "poll", "process"],
    [false, sends(30), "consumer k", "poll", "process", "seek 0", "poll", "process"],
    [false, "send tea", "consumer k --group g", "rebalance", "poll", "process", "seek 0", "poll",
      "process"],
    [false, open, "poll"],
    [false, open, "txn abort", "poll"],
    [false, "config mode=kafka", "stop A", "wait 5s"],
    [false, "send tea", "consumer k", "fetch 0 --from k --max-bytes 10"],
    [true, "send tea", "crash"],
    [true, "producer till --idempotent", "send tea --seq 0", "send rice --seq 0"],
  ]) assert.equal((await draw(lines.flat())).hasRed, hasRed, `${lines}`);
});

test("an error loses its number before its words", () => {
  const chip = { kind: "error", label: "too few replicas (error 19)" };
  assert.equal(fitChip(chip, 300).label, chip.label);
  assert.equal(fitChip(chip, 170).label, "too few replicas");
  const [wrapped, least] = chipForms(chip, 70, 12);
  assert.deepEqual([wrapped.label, wrapped.below, least.icon], ["too few", "replicas", "error"]);
});

test("a single fetch that brings no record names its offset, and has no position", async () => {
  const lines = ["send tea", "consumer k", "fetch 4 --from k"];
  assert.deepEqual((await draw(lines)).words("actor", "consumer:k").slice(-2),
    ["fetch 4", "out of range"]);
  assert.ok(!(await draw(lines)).texts.some(({ name }) => name.startsWith("position")));
});

test("the picture says what only one side knows", async () => {
  for (const [word, ...lines] of [
    ["sent again", "send tea --drop ack", "send tea"],
    ["not told yet", "config replicas=2", "send tea --acks all", "replicate B",
      "replicate B"],
    ["not committed", "config replicas=2", "send tea", "replicate B"],
    ["thinks txn 1 is open", "producer till --transactional", "txn begin", "send tea", "wait 61s"],
  ]) assert.ok((await draw(lines)).texts.some(({ name }) => name === word), word);
});

test("a member's card in a lesson says two things at most", async () => {
  const lines = ["send tea", "consumer a --group g", "rebalance", "poll", "process"];
  for (const [words, ...more] of [
    [["owns P0", "did tea"]],
    [["owns P0", "position 0"], "seek 0"],
    [["frozen", "owns P0"], "freeze a"],
    [["out of the group", "thinks it has P0"], "wait 46s"],
    [["commit refused", "out of the group"], "thaw a", "commit"],
  ]) {
    lines.push(...more);
    assert.deepEqual((await draw(lines)).words("actor", "consumer:a"), ["a", ...words]);
  }
});

test("a record that takes the offset of a lost one does not get its mark", async () => {
  const lost = ["config fsync=off", "send tea", "consumer k", "poll", "process", "crash",
    "restart"];
  for (const [marks, ...lines] of [
    [["done", "next"]],
    [["skipped", "did tea", "next"], "send rice"],
    [["next", "did tea"], "send rice", "seek 0"],
    [["done", "did tea", "next"], "send rice", "seek 0", "poll", "process"],
  ]) {
    for (const width of [320, 762]) {
      const { words, state } = await draw([...lost, ...lines], width);
      assert.deepEqual(words("read"), marks);
      assert.equal(words("actor", "consumer:k").includes("skipped rice"), marks[0] === "skipped");
      assert.equal(describe(t, state).includes("k has skipped rice."), marks[0] === "skipped");
    }
  }
});

test("records that a consumer did out of order are marked, and no others", async () => {
  const start = ["config partitions=2", "producer till", "consumer k", "send tea", "send rice"];
  for (const [count, ...lines] of [
    [0, "poll", "process"],
    [0, "poll", "process", "seek earliest", "poll", "process"],
    [2, "send cancel", "poll", "process"],
  ]) {
    for (const width of [390, 762, 1100]) {
      const { nodes, words } = await draw([...start, ...lines], width);
      assert.equal(nodes.filter(({ props }) => props["data-chip"] === "moved").length, count);
      if (width === 390) assert.equal(words("list").includes("out of order"), count > 0);
    }
  }
});

test("a rebalance shows which members it is waiting for", async () => {
  const lines = ["send tea", "consumer a --group g", "rebalance", "consumer b --group g"];
  for (const [isAwaited, ...more] of [[false], [true, "poll --from b"], [false, "rebalance"]]) {
    lines.push(...more);
    const { words } = await draw(lines);
    assert.equal(words("actor", "consumer:a").includes("not rejoined"), isAwaited);
    assert.ok(!words("actor", "consumer:b").includes("not rejoined"));
  }
});

test("a phone's card names both a repeated and a skipped record", async () => {
  const lines = ["send tea", "consumer k", "poll", "process", "consumer k", "poll", "process",
    "send rice", "poll", "commit", "consumer k"];
  for (const width of WIDTHS) {
    const { words } = await draw(lines, width);
    assert.match(words("actor", "consumer:k").join(), /did tea twice.*skipped rice/);
  }
});

test("in step mode, the lag's bricks have no record's tint", async () => {
  const recording = await record(["send tea rice", "consumer k --group g", "rebalance"]);
  const stage = new Stage(t, () => {});
  stage.load(recording, { isSimplified: true, hasLag: true });
  const root = stage.view({ width: 762, height: 0, time: recording.events.length });
  const heap = nodesOf(root).find(({ props }) => "data-heap" in props);
  assert.ok(nodesOf(heap).every(({ props }) => !/tint/.test(props.fill)));
});

test("an empty key is drawn, and a null key is not", async () => {
  for (const [count, line] of [[0, "send soup"], [1, 'send ""=soup']]) {
    assert.equal((await draw([line])).texts.filter(({ name }) => name === '""').length, count);
  }
});

test("the two halves of an application never have the same title", async () => {
  const lines = ["producer till", "send tea", "consumer biller",
    "producer biller --transactional", "txn begin", "poll", "txn offsets"];
  for (const width of WIDTHS) {
    const { words } = await draw(lines, width);
    assert.match(words("actor", "consumer:biller")[0], /^biller/);
    assert.match(words("actor", "producer:biller")[0], /writes$/);
  }
});
