// A guide's statuses and presses, for each state of its playground.

import assert from "node:assert/strict";
import { test } from "node:test";

import { captionsOf } from "../../ui/guide/captions.js";
import { Guide, SKIPPED } from "../../ui/guide/guide.js";
import { LAYOUTS } from "../../ui/base/layouts.js";
import { noteAfter } from "../../ui/player/captions.js";

const track = (first, bounds, ...commands) =>
  ({ script: commands.join("\n"), first, bounds, commands });
const PLAIN = track(0, [1, 3, 4], "send egg", "send tea", "expect log-end=2", "resend");
const SWITCHED = track(0, [2, 3, 4, 4, 5],
  "producer app --idempotent", "send egg", "send tea", "resend", "crash");
const WHAT_IF = track(4, [1, 2], "config fsync=off", "send rice");
const PLAN = { tracks: [PLAIN, SWITCHED, WHAT_IF],
  steps: [{ track: 0 }, { track: 0 }, { track: 1, switch: "idempotent" }, { track: 1 },
    { track: 2 }] };
const WORDS = PLAN.steps.map(() => ({ choices: [["One"], ["Two"]] }));

/** A guide whose playground shows a script in which each command is one event. */
function guideAt({ script, commands }, time, { session, player, isBusy = true } = {}) {
  const shows = [];
  const guide = new Guide(PLAN, WORDS, null, () => {});
  const recording = { steps: commands.map((command) => ({ command })), startOf: (step) => step };
  guide.attach({
    session: { script, shown: { script }, showGuided: (...call) => shows.push(call), ...session },
    player: { recording, time, stepsDone: Math.floor(time), layout: LAYOUTS.embed, ...player },
    context: { controller: { isBusy } },
  });
  return {
    shows,
    get start() {
      return guide.start;
    },
    statuses: guide.states().map(({ status }) => status).join(" "),
    isOn: guide.states()[2].isOn,
    press(index) {
      guide.press(index);
      const [shown, { from, to }] = shows.at(-1);
      return [PLAN.tracks.find((each) => each.script === shown), from, to];
    },
  };
}

test("the statuses follow the playhead", () => {
  for (const [script, time, statuses] of [
    [PLAIN, 0.5, "next later later later later"],
    [PLAIN, 1, "next later later later later"],
    [PLAIN, 1.5, "now later later later later"],
    [PLAIN, 3, "done next later later later"],
    [PLAIN, 4, "done done next later later"],
    [SWITCHED, 3.5, "done now later later later"],
    [SWITCHED, 4, "done done done next later"],
    [WHAT_IF, 1, "done done done done next"],
    [WHAT_IF, 2, "done done done done done"],
  ]) {
    assert.equal(guideAt(script, time).statuses, statuses, `${script.commands[0]} at ${time}`);
  }
});

test("in a lesson an earlier step shows its end at once, and the latest one replays", () => {
  const { press, shows } = guideAt(PLAIN, 4, {
    player: { layout: LAYOUTS.lesson, playhead: { target: 4, positionOf: (step) => step } },
  });
  press(0);
  press(1);
  assert.deepEqual(shows.map(([, range]) => Boolean(range.isInstant)), [true, false]);
});

test("the reader's own script keeps the steps that it begins with", () => {
  const own = (...commands) => guideAt(track(0, [], ...commands), commands.length);
  assert.equal(own("send egg", "send tea", "crash").statuses, "done next later later later");
  assert.equal(own("send soup").statuses, "next later later later later");
  assert.equal(own().statuses, "next later later later later");
  assert.equal(own("config fsync=off", "crash").statuses, "done done done done next");
  assert.ok(own("producer app --idempotent", "send egg", "fsync").isOn);
});

test("the timeline leaves out a guide's setup", () => {
  assert.deepEqual([PLAIN, SWITCHED, track(0, [], "crash")].map((each) => guideAt(each, 2).start),
    [1, 2, 0]);
});

test("a press that waits for the engine shows on its step", () => {
  const waiting = { session: { shown: null, cue: { range: { from: 3, to: 4 } } },
    player: { recording: null } };
  assert.equal(guideAt(PLAIN, 0, waiting).statuses, "done loading later later later");
  const failed = { ...waiting, isBusy: false };
  assert.equal(guideAt(PLAIN, 0, failed).statuses, "next later later later later");
});

test("a step flips the switches before it, and leaves those after it", () => {
  assert.deepEqual(guideAt(PLAIN, 1).press(1), [PLAIN, 3, 4]);
  assert.deepEqual(guideAt(PLAIN, 1).press(3), [SWITCHED, 4, 5]);
  assert.deepEqual(guideAt(SWITCHED, 5).press(0), [SWITCHED, 2, 3]);
  assert.deepEqual(guideAt(SWITCHED, 5).press(4), [WHAT_IF, 1, 2]);
  assert.deepEqual(guideAt(WHAT_IF, 2).press(0), [PLAIN, 1, 3]);
});

test("a switch replays the story up to itself, either way", () => {
  assert.deepEqual(guideAt(PLAIN, 1).press(2), [SWITCHED, 2, 4]);
  assert.deepEqual(guideAt(SWITCHED, 5).press(2), [PLAIN, 1, 4]);
  assert.deepEqual(guideAt(WHAT_IF, 2).press(2), [SWITCHED, 2, 4]);
  assert.deepEqual([PLAIN, SWITCHED, WHAT_IF].map((each) => guideAt(each, 1).isOn),
    [false, true, false]);
});

/** A guide with a guess in its second step, whose playground jumps to the end of what it shows. */
function guessing(stored = new Map()) {
  const steps = PLAN.steps.with(1, { track: 0, guess: { id: "teas", right: 1, on: ["A", "B"] } });
  const slider = { values: [1, 2], value: 1, script: "", run: "wait %n%s\n" };
  const guide = new Guide({ ...PLAN, steps, slider }, WORDS,
    { load: (id) => stored.get(id) ?? null, save: (id, choice) => stored.set(id, choice) },
    () => {}, { words: {} });
  const player = { recording: { startOf: (step) => step }, playhead: {}, layout: LAYOUTS.embed };
  const session = { isGuided: true, showGuided(script, { to }) {
    const story = { steps: script.split("\n").map((text) => [{ text, key: true, weight: 1 }]) };
    Object.assign(this, { script, shown: { script, story } });
    Object.assign(player, { time: to, stepsDone: to });
    guide.states();
  } };
  guide.attach({ session, player });
  session.showGuided(PLAIN.script, { to: 1 });
  return { guide, session, player, stored, state: () => guide.states()[1] };
}

test("a guess comes before its step, and its answer is remembered", () => {
  const { guide, stored, state } = guessing();
  assert.equal(state().isAsking, false);
  guide.press(1);
  assert.deepEqual([state().status, state().isAsking, guide.isAnswered], ["next", true, false]);
  guide.stageGuess().choose(0);
  assert.deepEqual([state().status, state().isAsking, guide.isAnswered], ["done", false, true]);
  assert.deepEqual([guide.stageGuess().said, guide.stageGuess().choose], [0, null]);

  const later = guessing(stored);
  assert.deepEqual([later.state().choice, later.guide.isAnswered], [0, true]);
  later.guide.press(1);
  assert.equal(later.state().status, "done");
  assert.equal(guessing(new Map([["teas", 7]])).state().choice, null);
});

test("a guess that is skipped or played over can be made later", () => {
  const { guide, session, stored, state } = guessing();
  session.showGuided(PLAIN.script, { to: 4 });
  assert.ok(state().outcome);
  guide.press(0);
  assert.deepEqual([state().isAsking, state().outcome], [true, undefined]);
  guide.choose(1, SKIPPED);
  assert.deepEqual([state().status, stored.size], ["done", 0]);
});

test("a step keeps its key sentence, and knows when a switch has changed its story", () => {
  const { guide, state } = guessing();
  guide.choose(1, 1);
  guide.press(0);
  assert.deepEqual(state().outcome, { sentence: "resend" });
  assert.equal(state().isSwitched, false);
  guide.press(2);
  assert.equal(state().isSwitched, true);
});

test("a lesson keeps a step's note and drawing, until the next question is posed", () => {
  const { guide, player } = guessing();
  guide.words = WORDS.map((words, i) =>
    ({ ...words, label: [], intro: [], question: [`Question ${i}`], note: [`Note ${i}`] }));
  for (const [step, sentence, keepsDrawing] of [[0, "Note 0", true], [1, "Question 1", false]]) {
    guide.press(step);
    player.layout = LAYOUTS.lesson;
    const captions = captionsOf(String, guide);
    assert.equal(noteAfter(captions, player.time).text, sentence);
    assert.equal(guide.stageGuess().keepsDrawing, keepsDrawing);
    assert.ok(guide.stageGuess().choose);
  }
});

test("the slider marks no step as done, and asks no question again", () => {
  const { guide } = guessing();
  const statuses = () => guide.states().map(({ status }) => status).join(" ");
  guide.slider.move(2);
  assert.equal(statuses(), "next later later later later");
  guide.press(0);
  guide.slider.move(1);
  assert.equal(statuses(), "done next later later later");
  assert.ok(guide.states().every(({ isAsking }) => !isAsking));
});
