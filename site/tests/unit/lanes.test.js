// The lanes, and what the player says about a selected record.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { lanesPicture } from "../../ui/player/lanes.js";
import { columnOf, lanesOf } from "../../ui/player/lanes-layout.js";
import { Playhead } from "../../ui/player/playhead.js";
import { Recording } from "../../ui/player/recording.js";
import { accountOf } from "../../ui/player/selection.js";
import { tracksOf } from "../../ui/player/tracks.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { FAILOVER, record } from "../support/recordings.js";
import { ciTest } from "../support/tier.js";

const t = translator("en");
const HEIGHT = 132;

function playerOf(recording) {
  const playhead = new Playhead(recording);
  const stage = new Stage(t, () => {});
  stage.load(recording);
  return { t, recording, playhead, tracks: tracksOf(recording), picture: stage, account: null,
    limits: { first: 0, last: playhead.beats.length } };
}

const nodes = (node) => typeof node === "string" ? [] : [node, ...node.children.flatMap(nodes)];
const having = (picture, name) => nodes(picture).filter(({ props }) => name in props);
const eventsOf = (picture) => having(picture, "data-event").map(({ props }) => props["data-event"]);

/** Explains a record after all events, or one of its copies. */
function explain(recording, name, where, count = recording.events.length) {
  const { records, copies } = recording.stateAt(count);
  const [id] = [...records].find(([, row]) => row.name === name);
  const copy = where && [...copies].find(([, row]) => row.record === id
    && row.replica.startsWith(where.on ?? "A") && row.offset === where.offset)[0];
  return accountOf(t, recording, { record: id, copy: copy ?? null }, count);
}

test("the lanes end at the current event, and no chip leaves its column", async () => {
  const player = playerOf(await record(FAILOVER, `send ${"khao-soi-".repeat(9)}`));
  for (const width of [270, 390, 760]) {
    for (const { end } of player.playhead.beats) {
      player.playhead.moveTo(end);
      const picture = lanesPicture(player, width, HEIGHT);
      assert.equal(eventsOf(picture).at(-1), end, `event ${end} at ${width} px`);
      let right = 0;
      for (const chip of having(picture, "data-chip")) {
        const { x, y, width: w, height } = chip.children[0].props;
        assert.ok(x >= right && x + w <= width && y >= 0 && y + height <= HEIGHT);
        right = x + w;
      }
    }
  }
});

test("a lane is hatched while its actor is off, and has a bar while it waits", async () => {
  const recording = await record(FAILOVER);
  const { statuses, actors } = tracksOf(recording);
  assert.deepEqual(actors.map(({ name }) => name), ["app", "A", "B"]);
  assert.deepEqual([1, 2, 3, 5, 8].map((step) => statuses[recording.startOf(step)]), [
    { off: [], waiting: [] }, { off: [], waiting: ["producer:app"] }, { off: [], waiting: [] },
    { off: ["broker:A"], waiting: [] }, { off: [], waiting: [] },
  ].map((status) => ({ ...status, frozen: [], open: [], held: [] })));
  const player = playerOf(recording);
  const drawn = (step) => {
    player.playhead.cue(step, step);
    return new Set(having(lanesPicture(player, 500, HEIGHT), "data-status")
      .map(({ props }) => props["data-status"]));
  };
  assert.deepEqual([drawn(2), drawn(6)], [new Set(["waiting"]), new Set(["off"])]);
});

test("a frozen member has a bar, and a record says who repeated it", async () => {
  const recording = await record("send tea", "consumer ann --group g", "consumer bob --group g",
    "rebalance", "poll --from ann", "process --from ann", "freeze ann", "wait 46s", "rebalance",
    "poll --from bob", "process --from bob");
  const player = playerOf(recording);
  player.playhead.moveTo(Infinity);
  assert.ok(having(lanesPicture(player, 500, HEIGHT), "data-status")
    .some(({ props }) => props["data-status"] === "frozen"));
  assert.equal(explain(recording, "tea").text, "tea has been processed 2 times, by ann, bob.");
});

test("a client has a lane only if it has an event in the range", async () => {
  const recording = await record("send tea", "consumer kitchen", "poll");
  const roles = (range) => tracksOf(recording, range).actors.map(({ role }) => role);
  assert.deepEqual(roles([0, Infinity]), ["producer", "broker", "coordinator", "consumer"]);
  assert.deepEqual(roles([2, Infinity]), ["broker", "consumer"]);
});

test("among many actors, those of the current event have lanes of their own", async () => {
  const recording = await record("config replicas=5",
    ["a", "b", "c", "d"].map((name) => `producer ${name}`), "send tea --from d", "replicate");
  const { playhead: { beats }, tracks: { actors } } = playerOf(recording);
  const columns = beats.map((_, index) => columnOf(recording, beats, index));
  for (const { event, end } of beats) {
    const lanes = lanesOf(actors, columns, end, HEIGHT);
    assert.equal(lanes.length, 6);
    assert.equal(lanes.flatMap((lane) => lane.actors).length, 9);
    assert.ok(lanes.at(-1).actors.every(({ id }) => id !== event.from && id !== event.to));
  }
});

ciTest("drawing reads only the events near the playhead", async () => {
  const { story } = await record(FAILOVER);
  const steps = Array.from({ length: 1300 }, () => story.steps).flat();
  const player = playerOf(new Recording({ ...story, steps }));
  const { playhead } = player;
  assert.ok(playhead.beats.length > 50_000);
  playhead.moveTo(25_000);
  let reads = 0;
  playhead.beats = new Proxy(playhead.beats, { get: (beats, key) => (reads++, beats[key]) });
  assert.ok(eventsOf(lanesPicture(player, 760, HEIGHT)).length > 5);
  assert.ok(reads < 50, `${reads} beats were read`);
});

test("a lost record's journey is shown by itself, with the engine's reason", async () => {
  const player = playerOf(await record(FAILOVER));
  player.playhead.moveTo(Infinity);
  player.account = explain(player.recording, "rice");
  assert.match(player.account.text, /^rice is lost, although it was acknowledged: .*B/);
  const picture = lanesPicture(player, 760, HEIGHT);
  assert.deepEqual(eventsOf(picture).map((id) => player.recording.events[id - 1].kind),
    ["produce", "append", "fsync", "produce", "crash", "elect", "truncate"]);
  assert.equal(having(picture, "data-journey").length, 7);
});

test("a selected record is explained as of the playhead", async () => {
  const failover = await record(FAILOVER);
  assert.match(explain(failover, "tea", null, failover.startOf(2)).text, /not readable yet/);
  assert.match(explain(failover, "tea").text, /^tea is in the log at offset 0/);
  assert.match(explain(failover, "tea", null, failover.startOf(5)).text, /down/);
  assert.equal(accountOf(t, failover, { record: "r3", copy: null }, 3), null);

  const retry = await record("send tea --drop ack", "resend");
  assert.match(explain(retry, "tea", { offset: 1 }).text,
    /^tea is a duplicate\. Broker A cannot tell/);
  assert.match(explain(retry, "tea", { offset: 0 }).text, /offset 0, .* duplicate at offset 1/);

  const torn = await record("config replicas=2", "send tea", "replicate", "crash B",
    "tear 9 --on B");
  assert.match(explain(torn, "tea", { on: "B", offset: 0 }).text, /from this copy\. .*B/);
});
