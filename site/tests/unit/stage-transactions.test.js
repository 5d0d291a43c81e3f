// What the stage, the lanes and the text for screen readers show of transactions.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { accountOf } from "../../ui/player/selection.js";
import { tracksOf } from "../../ui/player/tracks.js";
import { describe } from "../../ui/stage/describe.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { readScene } from "../support/scene.js";

const t = translator("en");
const TILL = "producer till --transactional";
const KITCHEN = "consumer kitchen --isolation read_committed";

async function play(...lines) {
  const recording = await record(...lines);
  const stage = new Stage(t, () => {});
  stage.load(recording);
  const at = (time, width = 762) => {
    const scene = readScene(stage.view({ width, height: 0, time }));
    /** Returns the texts within a group of shapes, such as an actor. */
    const words = (name, value) => scene.texts.filter(({ within }) =>
      value === undefined ? name in within : within[name] === value).map((text) => text.name);
    return { ...scene, words,
      cells: scene.copies.map(({ within }) => words("copy", within.copy).join(" ")),
      flags: words("log").filter((text) => /^(LSO|last stable|HW|high water)/.test(text)) };
  };
  const { events } = recording;
  return { recording, stage, events, at, end: at(events.length),
    text: (count = events.length) => describe(t, recording.stateAt(count)).join("\n") };
}

test("cells say whose transaction they are in and how it ended, and markers take offsets",
  async () => {
    const { end, text, recording, events } = await play(TILL, "txn begin", "send tea", "txn abort",
      "txn begin", "send rice", "txn commit", "txn begin", "send soup");
    assert.deepEqual(end.cells,
      ["till tea aborted", "till abort", "till rice committed", "till commit", "till soup open"]);
    assert.match(text(), /0 tea \(in an aborted transaction, from till\); 1 abort \(marker, /);
    const [id, tea] = [...recording.stateAt(events.length).records][0];
    assert.equal(accountOf(t, recording, { record: id, copy: null }, events.length).text,
      tea.hidden.text);
  });

test("the last stable offset has its own flag only while it is behind", async () => {
  const { at, end, recording, events } = await play(TILL, "txn begin", "send tea rice",
    "txn commit");
  assert.deepEqual(at(recording.startOf(3), 390).flags, ["LSO 0", "HW 2"]);
  assert.deepEqual(at(events.length, 390).flags, ["last stable offset 3"]);
  assert.deepEqual(end.flags, ["last stable offset = high watermark = log end 3"]);
});

test("only a read_committed consumer drops records, and is held up", async () => {
  const { end, text } = await play(TILL, KITCHEN, "consumer screen", "txn begin", "send tea",
    "txn abort", "txn begin", "send rice", "poll --from kitchen", "poll --from screen");
  assert.deepEqual(end.words("actor", "consumer:kitchen"),
    ["kitchen", "read_committed", "held at the LSO", "dropped tea"]);
  assert.deepEqual(end.words("actor", "consumer:screen"),
    ["screen", "read_uncommitted", "holds tea, rice"]);
  assert.match(text(), /kitchen is held at the last stable offset\.\nkitchen has dropped .*: tea/);
});

test("a consumer is held up only from its poll, until the transaction ends", async () => {
  const { at, recording, text } = await play(TILL, KITCHEN, "txn begin", "send tea", "poll",
    "txn commit", "txn begin", "send rice", "poll", "wait 1s");
  const counts = [4, 5, 6, 8, 9].map((step) => recording.startOf(step));
  const held = [false, true, false, false, true];
  assert.deepEqual(counts.map((count) =>
    at(count).words("actor", "consumer:kitchen").includes("held at the LSO")), held);
  assert.deepEqual(counts.map((count) => text(count).includes("kitchen is held")), held);
});

test("a narrow tile shortens its isolation level, and does not cut it", async () => {
  const { at, end, events } = await play(TILL, "producer app --transactional", KITCHEN,
    "consumer screen");
  const levels = ({ words }) =>
    ["consumer:kitchen", "consumer:screen"].map((id) => words("actor", id)[1]);
  assert.deepEqual(levels(at(events.length, 358)), ["committed", "uncommitted"]);
  assert.deepEqual(levels(end), ["read_committed", "read_uncommitted"]);
});

test("a single fetch shows what its application gets, and what it drops", async () => {
  const { end } = await play(TILL, "txn begin", "send tea", "txn abort", "txn begin", "send rice",
    "txn commit", "fetch 0 --isolation read_committed");
  assert.deepEqual(end.words("actor", "consumer:").slice(1),
    ["read_committed", "read rice", "dropped tea"]);
});

test("a coordinator that is off between two markers shows which log has one", async () => {
  const { at, events, text } = await play("topic bills", TILL, "txn begin", "send tea",
    "send 40 --topic bills", "txn commit --crash-after marker");
  const crash = events.find(({ kind }) => kind === "crash").id;
  const scene = at(crash, 390);
  assert.deepEqual(scene.words("actor", "coordinator:").slice(0, 4),
    ["power off", "till", "epoch 1", "PrepareCommit"]);
  assert.deepEqual(scene.cells.map((cell) => cell.split(" ").at(-1)).sort(),
    ["commit", "committed", "open"]);
  assert.match(text(crash), /in the state PrepareCommit/);
  assert.ok(at(events.length, 390).words("transaction").includes("CompleteCommit"));
});

test("a zombie believes in its transaction until it is fenced", async () => {
  const { at, end, recording } = await play(TILL, "txn begin", "send tea",
    "producer till2 --transactional --id till", "txn commit --from till");
  assert.deepEqual(at(recording.startOf(4)).words("actor", "producer:till"),
    ["till", "id till · epoch 0", "zombie", "in transaction 1"]);
  assert.ok(end.words("actor", "producer:till").includes("fenced"));
});

test("a delayed request hangs in one place, and goes on from there", async () => {
  const { at, end, events, recording, text } = await play(TILL, "txn begin", "send tea",
    "txn commit --delay", "txn begin", "send rice", "deliver");
  const held = events.find(({ fate }) => fate === "held");
  const late = events[recording.startOf(6)];
  const hanging = (time) => at(time).chips.find(({ within }) => within.held);
  for (let time = held.id; time < late.id; time++) {
    assert.deepEqual(hanging(time), hanging(held.id));
  }
  const middle = ({ x, w }) => Math.round(x + w / 2);
  const leaving = at(late.index + 0.001).chips.find(({ within }) => within.message);
  assert.equal(middle(leaving), middle(hanging(held.id)));
  assert.deepEqual([hanging(late.index + 0.5), end.words("held")], [undefined, []]);
  assert.match(text(held.id), /A request from till to coordinator is delayed/);
  const { statuses } = tracksOf(recording);
  assert.deepEqual([held.index, held.id, late.id].map((count) => statuses[count].held.length),
    [0, 1, 0]);
  assert.deepEqual([1, 2].map((step) => statuses[recording.startOf(step)].open),
    [[], ["producer:till"]]);
});

test("a producer's tile does not show a refusal that never reaches it", async () => {
  const { end, events } = await play(TILL, "txn begin", "send tea", "txn commit --delay",
    "txn begin", "send rice", "deliver");
  assert.equal(events.at(-1).error, "PRODUCER_FENCED");
  assert.deepEqual(end.words("actor", "producer:till"),
    ["till", "id till · epoch 1", "in transaction 2"]);
});

const ROUND = ["consumer app --isolation read_committed", "producer app --transactional", "poll",
  "txn begin", "process --sms", "send 40 --topic bills", "txn offsets"];

test("an application's offset is pending until the commit, and its SMS stay sent", async () => {
  const { at, end, recording, text } = await play("topic bills", "producer till", "send tea",
    ROUND, ROUND.with(0, ROUND[1]).with(1, ROUND[0]), "txn commit");
  assert.deepEqual(at(recording.startOf(10)).words("offsets"),
    ["group app", "pending 1"]);
  assert.deepEqual(end.words("offsets"), ["group app", "committed 1"]);
  assert.deepEqual(end.words("outside"), ["outside Kafka", "SMS tea", "SMS again"]);
  const [consumer, producer] = ["consumer:app", "producer:app"]
    .map((id) => end.actors.find(({ within }) => within.actor === id));
  assert.ok(consumer.x + consumer.w + 9 < producer.x, "its two tiles have room for their joint");
  assert.deepEqual(["consumer:app", "producer:app"].map((id) => end.words("actor", id)[0]),
    ["app reads", "app writes"]);
  assert.match(text(), /Outside Kafka, once more: SMS for tea, by app/);
});

test("a phone has room for two transactions in each of two topics", async () => {
  const round = ["txn begin", "send tea", "send 40 --topic bills", "txn commit"];
  const { at, events } = await play("topic bills", TILL, round, round);
  assert.equal(at(events.length, 358).cells.length, 8);
});

test("on a phone it is at most 340 px high", async () => {
  for (const lines of [["producer till", "send tea", `${KITCHEN} --topic bills`, ...ROUND],
    [TILL, KITCHEN, "txn begin", "send tea", "txn commit --delay"]]) {
    const { stage } = await play("topic bills", lines);
    for (const width of [288, 390]) assert.ok(stage.height(width) <= 340);
  }
});
