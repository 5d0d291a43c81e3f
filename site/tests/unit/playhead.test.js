// The playhead: timings, paces, reduced motion, and runs of like sends.

import assert from "node:assert/strict";
import { test } from "node:test";

import { PACES, Playhead } from "../../ui/player/playhead.js";
import { clockText, fittingSize } from "../../ui/player/sentence.js";
import { text } from "../support/messages.js";
import { FAILOVER, record } from "../support/recordings.js";

const sends = (count) => Array.from({ length: count }, (_, i) => `send order${i}`);
const runsOf = ({ beats }) => beats.flatMap((beat) => beat.sends?.length ?? []);

/** Plays steps to their end in frames of 10 ms, and returns how long each beat was current. */
function watch(playhead, from, to, pace) {
  playhead.cue(from, to);
  playhead.play(playhead.positionOf(to), pace);
  const times = new Map();
  while (playhead.isPlaying) {
    times.set(playhead.count, (times.get(playhead.count) ?? 0) + 10);
    playhead.advance(10);
  }
  return [...times.values()];
}
const total = (times) => times.reduce((sum, ms) => sum + ms, 0);
const near = (actual, expected) =>
  assert.ok(Math.abs(actual - expected) <= 20, `${actual} is not about ${expected}`);

test("a message takes 1200 ms, an append or fsync 700, and anything else 1100", async () => {
  const playhead = new Playhead(await record("send tea", "send rice", "crash"));
  assert.deepEqual(watch(playhead, 1, 3, PACES.guided), [1200, 700, 700, 1100, 1200, 1100]);
  assert.equal(playhead.time, playhead.recording.events.length);
  near(total(watch(playhead, 1, 3, PACES.run)), 6000 / 3);
});

test("a long command settles in 5 s for a press, and takes longer in a guide", async () => {
  const playhead = new Playhead(await record("config replicas=5", "send tea", "replicate"));
  near(total(watch(playhead, 2, 3, PACES.press)), 5000);
  near(total(watch(playhead, 2, 3, PACES.guided)), 15_000);
});

test("Run plays a long script in 15 s", async () => {
  const playhead = new Playhead(await record(sends(60).flatMap((send) => [send, "wait 1s"])));
  near(total(watch(playhead, 0, Infinity, PACES.run)), 15_000);
});

test("a new press begins at once, wherever the playhead is", async () => {
  const playhead = new Playhead(await record(FAILOVER));
  playhead.play(Infinity, PACES.press);
  playhead.advance(500);
  playhead.cue(4, 5);
  playhead.play(playhead.positionOf(5), PACES.guided);
  assert.equal(playhead.beat.event.kind, "crash");
  playhead.advance(Infinity);
  assert.deepEqual([playhead.time, playhead.isPlaying], [playhead.recording.startOf(5), false]);
});

test("a range without events does not play", async () => {
  const playhead = new Playhead(await record(FAILOVER));
  assert.deepEqual(watch(playhead, 0, 1, PACES.guided), []);
  assert.deepEqual(watch(playhead, 99, Infinity, PACES.press), []);
  assert.deepEqual(watch(playhead, 4, 2, PACES.press), []);
});

test("with reduced motion each end state is held, and nothing is between two", async () => {
  const playhead = new Playhead(await record("send tea", "send rice"));
  playhead.isCalm = true;
  assert.deepEqual(watch(playhead, 1, 2, PACES.press), [1500, 1500, 1500, 1500]);
  playhead.cue(0, 1);
  playhead.play(Infinity, PACES.press);
  playhead.advance(100);
  assert.equal(playhead.time, 1);
});

test("ten or more like sends are one beat, which moves by whole sends", async () => {
  assert.deepEqual(runsOf(new Playhead(await record(sends(9)))), []);
  const playhead = new Playhead(await record(sends(200), "send tea --drop ack", sends(10)));
  assert.deepEqual(runsOf(playhead), [200, 10]);
  const { recording } = playhead;
  playhead.moveTo(1.5);
  assert.equal(playhead.time, recording.startOf(100));
  playhead.moveTo(2);
  assert.equal(playhead.time, recording.startOf(200));
});

test("the send of a press is played in full, although it continues a run", async () => {
  const playhead = new Playhead(await record(sends(12)));
  assert.deepEqual(watch(playhead, 11, Infinity, PACES.press), [1200, 700, 700, 1100, 1200]);
  assert.deepEqual(runsOf(playhead), [11]);
});

test("the clock shows story time in one unit", () => {
  const t = (key, values) => text("en", key, values);
  assert.deepEqual([0, 5, 500, 30_000, 90_000, 300_000, 7 * 86_400_000].map((ms) =>
    clockText(t, ms)), ["+0 s", "+5 ms", "+0.5 s", "+30 s", "+90 s", "+5 min", "+7 d"]);
});

test("a sentence leaves room for the gap before a long error name", () => {
  const sizeWith = (name) => fittingSize(`The coordinator answers biller with error 51, ${name}: `
    + "the last transaction still needs its markers.", [14, 13, 12], 256, 104);
  assert.deepEqual(["CONCURRENT TRANSACTIONS", "CONCURRENT_TRANSACTIONS"].map(sizeWith), [14, 13]);
});
