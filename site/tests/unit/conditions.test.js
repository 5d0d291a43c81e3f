// What the stage and the overview say about a coordinator, a slow follower and hindered clients.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { RunHistory } from "../../ui/cluster/overview/history.js";
import { Overview } from "../../ui/cluster/overview/overview.js";
import { translator } from "../../ui/base/i18n.js";
import { Recording } from "../../ui/player/recording.js";
import { describe } from "../../ui/stage/describe.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/controls.js";
import { loadEngine } from "../support/engine.js";
import "../support/messages.js";
import { readScene } from "../support/scene.js";

const START = `config mode=kafka replicas=3 offsets.topic.replication.factor=3
producer till\nconsumer k1 --group cooks --fail-on egg\nsend tea\nwait 5s\n`;
const t = translator("en");

let klog;
before(async () => {
  klog = await loadEngine();
});
after(() => klog.stop());

async function record(script) {
  const { story, errors } = await klog.play(script, { lang: "en", story: true });
  assert.deepEqual(errors, []);
  return new Recording(story);
}

function draw(View, recording) {
  const view = new View(t, () => {});
  view.load(recording);
  const scene = readScene(view.view({ width: 1016, height: view.height(1016), time: Infinity }));
  const lines = View === Stage ? describe(t, recording.stateAt(Infinity)) : view.describe(Infinity);
  return { ...scene, spoken: lines.join("\n") };
}

for (const [lines, actor, status] of [
  ["slow B 1500ms", "broker:B", "slow by 1.5 s"],
  ["kill till", "producer:till", "killed"],
  ["send egg\nwait 2s", "consumer:k1", "stuck on egg"],
  ["kill C\nwait 5s", "consumer:k1", "no coordinator"],
  ["consumer k9 --commit after --rate 1/s\nwait 1s\nsend a\nwait 500ms\nkill C\nwait 5s",
    "consumer:k9", "blocked in commit"],
]) {
  test(`both pictures and their texts say "${status}"`, async () => {
    const recording = await record(START + lines);
    for (const View of [Overview, Stage]) {
      const { texts, spoken } = draw(View, recording);
      const words = texts.filter(({ within }) => within.actor === actor).map(({ name }) => name);
      assert.ok(words.includes(status), `${View.name} has ${words}`);
      assert.ok(spoken.includes(status), spoken);
    }
  });
}

test("the coordinator's tag moves to the broker that takes over", async () => {
  for (const [lines, broker] of [["", "C"], ["stop C\nwait 2s", "A"]]) {
    const recording = await record(START + lines);
    for (const View of [Overview, Stage]) {
      const { chips, actors, spoken } = draw(View, recording);
      const tag = chips.find(({ within }) => within.chip === "coordinator");
      const card = actors.find(({ within }) => within.actor === `broker:${broker}`);
      assert.ok(tag.x >= card.x && tag.x < card.x + card.w && Math.abs(tag.y - card.y) < tag.h);
      assert.ok(spoken.includes(`Broker ${broker} is the group coordinator`), spoken);
    }
  }
});

test("the records that die with their producer are never called acked", async () => {
  const recording = await record(`${START}kill A\nsend rice\nwait 3s\nkill till\nproducer till`);
  const wait = new RunHistory(recording).finishedWaitAt("producer:till", Infinity);
  assert.equal(wait.hasFailure, true);
});

test("the overview has no card for the producer of a consumer's dead letters", async () => {
  const recording = await record(`config mode=kafka\ntopic orders-dlt\nproducer till
    consumer k1 --fail-on egg --on-error dead-letter\nwait 1s\nsend egg\nwait 2s`);
  const ids = draw(Overview, recording).actors.map(({ within }) => within.actor);
  assert.equal(recording.stateAt(Infinity).totals.get("all").deadLettered, 1);
  assert.deepEqual(ids.filter((id) => id.startsWith("producer:")), ["producer:till"]);
});

test("a killed consumer stays in the overview, and one that has left does not", async () => {
  const spokenAfter = async (lines) => draw(Overview, await record(START + lines)).spoken;
  assert.match(await spokenAfter("kill k1\nwait 50s"), /k1: group cooks; killed/);
  assert.doesNotMatch(await spokenAfter("kill k1\nconsumer k1 --group cooks\nleave k1"), /k1/);
});

test("the stage's coordinator names its broker, and is gone while that is down", async () => {
  for (const [lines, title] of [["", "coordinator: C"], ["kill C", "no coordinator"]]) {
    const { texts } = draw(Stage, await record(START + lines));
    assert.equal(texts.find(({ within }) => within.actor === "coordinator:").name, title);
  }
});
