// An author's words under a lesson's picture: which show when, and for how long.

import assert from "node:assert/strict";
import { test } from "node:test";

import { finaleOf } from "../../ui/player/key-event.js";
import { PACES, readingMs } from "../../ui/player/pacing.js";
import { Playhead } from "../../ui/player/playhead.js";
import { record } from "../support/recordings.js";

const ORDERS = ["tea", "rice", "soup"];
const FRAME_MS = 10;
const labelOf = (order) => `The till at the front of the shop sends ${order} to the broker at once`;
const noteOf = (order) => `The log has ${order} now.`;

async function captioned() {
  const recording = await record(ORDERS.map((order) => `send ${order}`));
  const playhead = new Playhead(recording);
  playhead.captions = ORDERS.map((order, step) => ({
    from: recording.startOf(step), to: recording.startOf(step + 1),
    label: { text: labelOf(order) }, note: { text: noteOf(order) } }));
  return playhead;
}

/** Plays the whole story, and returns how long each caption showed on the way. */
function watch(playhead, pace) {
  const times = new Map();
  playhead.moveTo(0);
  playhead.play(Infinity, pace, finaleOf);
  while (playhead.isPlaying) {
    const { text } = playhead.caption;
    assert.ok(text.includes(ORDERS[playhead.beat.event.step]), `${text} follows the picture`);
    times.set(text, (times.get(text) ?? 0) + FRAME_MS);
    playhead.advance(FRAME_MS);
  }
  return times;
}

test("Run shows each step's label, and Play also its note, until they are read", async () => {
  const playhead = await captioned();
  const withNotes = ORDERS.flatMap((order) => [labelOf(order), noteOf(order)]).slice(0, -1);
  for (const [pace, expected] of [[PACES.run, ORDERS.map(labelOf)], [PACES.watch, withNotes]]) {
    for (playhead.isCalm of [false, true]) {
      const times = watch(playhead, pace);
      assert.deepEqual([...times.keys()], expected);
      for (const [text, ms] of [...times].slice(0, -1)) {
        assert.ok(ms >= readingMs(text) - FRAME_MS, `${text}: ${ms} ms`);
      }
      assert.equal(playhead.caption.text, noteOf("soup"));
    }
  }
});

test("between two steps the note shows, and within a step the engine speaks", async () => {
  const playhead = await captioned();
  assert.equal(playhead.caption, null);
  playhead.moveTo(playhead.positionOf(1));
  assert.equal(playhead.caption.text, noteOf("tea"));
  playhead.play(playhead.position + 1, PACES.watch, finaleOf); // as Next does
  assert.equal(playhead.caption, null);
  playhead.advance(Infinity);
  assert.equal(playhead.caption, null);
});

test("without captions, a sentence about one record is gone when another travels", async () => {
  const playhead = new Playhead(await record(ORDERS.map((order) => `send ${order}`)));
  const subjects = new Set();
  playhead.play(Infinity, PACES.run, finaleOf);
  while (playhead.isPlaying) {
    const { told, beat } = playhead;
    if (told) subjects.add(told.event.step);
    if (told && beat.event.to) assert.equal(told.event.step, beat.event.step, told.event.text);
    playhead.advance(FRAME_MS);
  }
  assert.ok(subjects.size > 1);
});
