// What a lesson needs of the stage: its key event, its guess, and labels that need no excuse.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/i18n.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { contains, readScene } from "../support/scene.js";

const t = translator("en");

async function play(...lines) {
  const recording = await record(...lines);
  const { events } = recording;
  const stage = new Stage(t, () => {});
  stage.load(recording);
  const view = (frame) => {
    const scene = readScene(stage.view({ width: 762, height: 0, time: events.length, ...frame }));
    const words = (name, value) => scene.texts.filter(({ within }) => !name
      || (value === undefined ? name in within : within[name] === value)).map((text) => text.name);
    /** Returns what is ringed in one of the scene's lists. */
    const ringed = (list) => scene[list]
      .filter((each) => scene.rings.some((ring) => contains(ring, each)))
      .map(({ within }) => within);
    return { ...scene, words, ringed };
  };
  return { recording, stage, events, view,
    last: (kind) => events.findLastIndex((event) => event.kind === kind) };
}

const sends = (count, more = "") => Array.from({ length: count }, (_, i) => `send t${i} ${more}`);

test("the key event's own cells have the ring, once it has happened, and stay in view",
  async () => {
    const { view, events } = await play("send tea rice --drop ack", "resend", sends(20));
    const keyEvent = events.filter(({ kind }) => kind === "append")[1].index;
    assert.deepEqual(view({ keyEvent }).ringed("copies").map(({ offset }) => offset), [2, 3]);
    assert.deepEqual(view({ keyEvent, time: keyEvent }).rings, []);
    assert.deepEqual(view().rings, []);
  });

test("a lost message, or an actor, has the ring of an event without cells", async () => {
  const { view, last } = await play("config replicas=2", "send tea --drop ack", "replicate",
    "crash A", "elect B");
  assert.deepEqual(view({ keyEvent: last("produce") }).ringed("chips"), [{ chip: "dropped" }]);
  assert.deepEqual(view({ keyEvent: last("elect") }).ringed("actors").map(({ actor }) => actor),
    ["broker:B"]);
});

test("in every arrangement a guess's targets can be pressed, and then one is tagged", async () => {
  for (const [name, ...lines] of [["till", "producer till"], ["k", "consumer k --group cooks"],
    ["A", "producer till --transactional", "txn begin"]]) {
    const { view } = await play("config partitions=2", lines, "send tea --partition 1");
    for (const width of [320, 762]) {
      const chosen = [];
      const guess = { targets: ["orders-1", "", name], labels: ["P1", "none", name], said: null };
      const { buttons, copies, said } = view({ width, onSelect() {},
        guess: { ...guess, choose: (choice) => chosen.push(choice) } });
      assert.deepEqual(buttons.map((button) => button.name), ["Guess: P1", `Guess: ${name}`]);
      assert.ok(contains(buttons[0], copies[0]));
      buttons.forEach(({ onclick }) => onclick());
      assert.deepEqual([chosen, said], [[0, 2], []]);
      const after = view({ width, guess: { ...guess, said: 2, choose: null } });
      assert.deepEqual([after.buttons, after.words("said", name)], [[], ["you said"]]);
      assert.ok(contains(after.said[0], buttons[1]));
    }
  }
});
