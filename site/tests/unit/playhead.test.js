// The playhead: reading times, key events, reduced motion, and runs of like sends.

import assert from "node:assert/strict";
import { test } from "node:test";

import { finaleOf, keyEventOf } from "../../ui/player/key-event.js";
import { PACES, readingMs } from "../../ui/player/pacing.js";
import { Playhead } from "../../ui/player/playhead.js";
import { clockText, fittingSize } from "../../ui/player/sentence.js";
import { text } from "../support/messages.js";
import { FAILOVER, record } from "../support/recordings.js";

const sends = (count) => Array.from({ length: count }, (_, i) => `send order${i}`);
const runsOf = ({ beats }) => beats.flatMap((beat) => beat.sends?.length ?? []);

/** Plays steps to their end in frames of 10 ms, and returns how long each value of see() lasted. */
function watch(playhead, from, to, pace, see = () => playhead.count) {
  playhead.cue(from, to);
  playhead.play(playhead.positionOf(to), pace, pace === PACES.press ? keyEventOf : finaleOf);
  const times = new Map();
  while (playhead.isPlaying) {
    times.set(see(), (times.get(see()) ?? 0) + 10);
    playhead.advance(10);
  }
  return times;
}
const total = (times) => [...times.values()].reduce((sum, ms) => sum + ms, 0);
const RETRY = ["send tea --drop ack", "wait 30s", "resend", "wait 1s"];

test("a word takes 250 ms, and so do four Thai characters", () => {
  assert.deepEqual(["A appends tea.", "A เขียน tea แล้ว", ""].map(readingMs), [750, 1250, 0]);
});

test("at any pace a sentence stays until it is read, and routine events get none", async () => {
  const playhead = new Playhead(await record(FAILOVER));
  for (const [name, pace] of Object.entries(PACES)) {
    for (playhead.isCalm of [false, true]) {
      const times = watch(playhead, 0, Infinity, pace, () => playhead.told);
      const passing = [...times].filter(([beat]) => beat && beat !== playhead.told);
      assert.ok(passing.length > 0 || pace === PACES.press, name);
      for (const [{ event }, ms] of passing) {
        assert.ok(event.weight > 0 && ms >= readingMs(event.text) - 10, `${name}: ${event.text}`);
      }
    }
  }
});

test("a press plays to its end, and rests on its key event", async () => {
  const playhead = new Playhead(await record(RETRY));
  const { events } = playhead.recording;
  const marks = watch(playhead, 1, 4, PACES.press, () => playhead.keyEvent);
  const key = events.findLast(({ kind }) => kind === "append");
  assert.deepEqual([...marks.keys()], [null, key.index]);
  assert.deepEqual([playhead.time, playhead.told.event], [events.length, key]);
  playhead.moveTo(Infinity); // as the scrubber does
  assert.deepEqual([playhead.told.event.kind, playhead.keyEvent], ["clock", null]);
  playhead.cue(3, 3); // as Undo does
  assert.equal(playhead.told.event, key);
});

test("a sentence goes when its subject changes again, or the next send begins", async () => {
  const playhead = new Playhead(await record("send tea --drop ack", "resend", "crash", "restart",
    "send rice", "crash", "restart", sends(6), "send soup --drop ack"));
  const leftBehind = ["crash start", "crash produce", "start produce", "start crash"];
  for (const pace of Object.values(PACES)) {
    const pairs = watch(playhead, 0, Infinity, pace, () => playhead.told
      && playhead.told.event.step !== playhead.beat.event.step
      && `${playhead.told.event.kind} ${playhead.beat.event.kind}`);
    assert.deepEqual([...pairs.keys()].filter((pair) => leftBehind.includes(pair)), []);
  }
  const told = watch(playhead, 0, Infinity, PACES.run, () => playhead.told?.event.kind);
  assert.ok(told.has("append"));
});

test("an event that a later command reverses without a trace is not the key event", async () => {
  const stories = [
    [["send tea", "crash"], "crash"],
    [["send tea", "crash", "restart"], "start"],
    [["config fsync=off", "send tea", "crash", "restart"], "crash"], // tea is lost
    [["config replicas=2", "isolate B", "heal B"], "heal"],
  ];
  for (const [lines, kind] of stories) {
    assert.equal(keyEventOf((await record(lines)).events).kind, kind, lines.join("; "));
  }
  const { events } = await record("send tea", "crash", "restart");
  assert.equal(keyEventOf(events, "crash").kind, "crash");
});

test("an author names a key event by its kind and number", async () => {
  const { events } = await record(RETRY);
  assert.deepEqual(["fsync", "fsync 1", "fsync 3", "fsync 0", "fsync x", "crash"]
    .map((name) => keyEventOf(events, name)?.step ?? null), [2, 0, null, null, null, null]);
});

test("a press settles in 6 s and Run in 15 s, however much happens", async () => {
  const playhead = new Playhead(await record("config replicas=5",
    sends(30).flatMap((send) => [send, "replicate"])));
  for (const [to, pace, most] of [[2, PACES.press, 6000], [3, PACES.press, 6000],
    [Infinity, PACES.press, 6000], [Infinity, PACES.run, 15_000]]) {
    const ms = total(watch(playhead, 1, to, pace));
    assert.ok(ms > 1000 && ms <= most + 10, `${ms} ms`);
  }
});

test("a press with too much routine shows only the rest", async () => {
  const playhead = new Playhead(await record("config replicas=5", "send tea", "replicate"));
  const shown = [...watch(playhead, 2, 3, PACES.press, () => playhead.beat).keys()];
  assert.deepEqual(shown.map(({ event }) => event),
    playhead.recording.events.filter(({ step, weight }) => step === 2 && weight > 0));
});

test("a new press begins at once, wherever the playhead is", async () => {
  const playhead = new Playhead(await record(FAILOVER));
  playhead.play(Infinity, PACES.press, keyEventOf);
  playhead.advance(500);
  playhead.cue(4, 5);
  playhead.play(playhead.positionOf(5), PACES.press, keyEventOf);
  assert.equal(playhead.beat.event.kind, "crash");
  playhead.advance(Infinity);
  assert.deepEqual([playhead.time, playhead.isPlaying], [playhead.recording.startOf(5), false]);
});

test("a range without events does not play", async () => {
  const playhead = new Playhead(await record(FAILOVER));
  for (const [from, to] of [[0, 1], [99, Infinity], [4, 2]]) {
    assert.equal(watch(playhead, from, to, PACES.press).size, 0);
  }
});

test("with reduced motion only end states show, and none of a routine event", async () => {
  const playhead = new Playhead(await record(RETRY));
  playhead.isCalm = true;
  const times = watch(playhead, 0, Infinity, PACES.watch, () => playhead.time);
  assert.ok(times.size > 1);
  for (const [time, ms] of times) {
    assert.ok(playhead.recording.events[time - 1].weight > 0 && ms >= 1000, `event ${time}`);
  }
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
  assert.equal(watch(playhead, 11, Infinity, PACES.press).size, 5);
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
