// A demo's sections in the player: what the picture has while each sentence shows.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { finaleOf } from "../../ui/player/key-event.js";
import { PACES } from "../../ui/player/pacing.js";
import { Playhead } from "../../ui/player/playhead.js";
import { Recording } from "../../ui/player/recording.js";
import { Stage } from "../../ui/stage/stage.js";
import { loadEngine } from "../support/engine.js";
import "../support/messages.js";
import { readScene } from "../support/scene.js";

const klog = await loadEngine();
after(() => klog.stop());

async function open(demo, options = {}, { lang = "en", width = 760 } = {}) {
  const { story, sections } = await klog[`${demo}Demo`]({ ...options, lang, story: true });
  const playhead = new Playhead(new Recording(story));
  const stage = new Stage(translator(lang), () => {});
  stage.load(playhead.recording, { isSimplified: true });

  function frameOf(firstStep) {
    const { time, keyEvent, told } = playhead;
    const { texts } = readScene(stage.view({ width, height: 0, time, keyEvent, firstStep }));
    return { sentence: told?.event.text, words: texts.map(({ name }) => name) };
  }

  /** Returns a section's opening, and the last frame of each of its sentences. */
  function watch(id) {
    const step = sections.findIndex((section) => section.id === id);
    playhead.cue(step, step);
    const opening = frameOf(step).words;
    const frames = new Map();
    playhead.play(playhead.positionOf(step + 1), PACES.watch, finaleOf);
    for (; playhead.isPlaying; playhead.advance(200)) frames.set(playhead.told, frameOf(step));
    frames.set(playhead.told, frameOf(step));
    frames.delete(undefined);
    return { opening, frames: [...frames.values()] };
  }
  return { playhead, watch, ids: sections.flatMap(({ id }, i) => story.steps[i].length ? id : []) };
}

/** Checks each frame's sentence, and some words of its picture. */
function assertFrames(frames, expected) {
  assert.equal(frames.length, expected.length, frames.map(({ sentence }) => sentence).join("\n"));
  expected.forEach(([sentence, ...words], i) => {
    assert.match(frames[i].sentence, sentence);
    assert.deepEqual(words.filter((word) => !frames[i].words.includes(word)), [], `${sentence}`);
  });
}

test("the torn tail's picture shows each sentence, and ends on the next batch", async () => {
  for (const [demo, options] of [["produce", { truncateTail: true }], ["recovery", {}]]) {
    const { opening, frames } = (await open(demo, options)).watch("torn-tail");
    assertFrames(frames, [
      [/stops cleanly/, "stopped"],
      [/leaves 147 bytes/, "147 B", "torn"],
      [/still ends in 147/, "147 B", "torn"],
      [/cuts off 147/, "147 B", "cut", "147 bytes cut"],
      [/sends the next batch/, "next"],
      [/at offset 12/, "12", "next", "147 bytes cut"],
    ]);
    const all = [...opening, ...frames.flatMap(({ words }) => words)];
    assert.deepEqual(all.filter((word) => /invalid acks|dedup window/.test(word)), []);
  }
});

test("a refusal leaves the picture when the next request travels", async () => {
  const { frames } = (await open("produce")).watch("length-check");
  assert.deepEqual(frames.map(({ words }) => words.includes("too long")),
    [false, true, false, false]);
});

test("a section opens on the end of the log, without the last one's marks", async () => {
  const { opening: words } = (await open("dedup", {}, { width: 288 })).watch("restart");
  assert.ok(words.includes("14"), words.join());
  assert.deepEqual(words.filter((word) => /out of order|refused/.test(word)), []);
  const { opening } = (await open("produce", { acks: 0 })).watch("acks");
  assert.deepEqual(opening.filter((word) => /high watermark|no answer/.test(word)), []);
});

test("many batches play as a run, and the last one in full", async () => {
  const { frames } = (await open("produce", { batches: 12 })).watch("offsets");
  assertFrames(frames, [
    [/sends batch 0/],
    [/appends batch 11 at offsets 77 to 89/, "batch 11", "89", "batch 11 acked"],
  ]);
});

test("in a whole demo, a sentence shows only during its own section and batch", async () => {
  for (const demo of ["produce", "dedup", "recovery"]) {
    const { playhead } = await open(demo, demo === "produce" ? { truncateTail: true } : {});
    for (playhead.isCalm of [false, true]) {
      playhead.moveTo(0);
      playhead.play(Infinity, PACES.run, finaleOf);
      for (; playhead.isPlaying; playhead.advance(20)) {
        const { event: { step, records } } = playhead.beat;
        const told = playhead.told?.event ?? playhead.beat.event;
        assert.deepEqual([told.step, told.records], [step, records], told.text);
      }
      assert.equal(playhead.told.event, playhead.recording.events.findLast(({ key }) => key));
    }
  }
});

test("no label of the dedup demo is cut on the narrowest stage", async () => {
  const { watch, ids } = await open("dedup", { resend: true, seq: "100..102" },
    { lang: "th", width: 288 });
  const words = ids.flatMap((id) => watch(id).frames.flatMap((frame) => frame.words));
  assert.ok(words.includes("107"));
  assert.deepEqual(words.filter((word) => word.endsWith("…")), []);
});
