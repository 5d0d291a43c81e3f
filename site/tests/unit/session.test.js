// A session without any DOM. The engine is real, and answers only when a test lets it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";

import { openSession } from "../support/session.js";
import { fakeStorage, workIn } from "../support/storage.js";

const [TEA, RICE, SOUP] = ["send tea\n", "send rice\n", "send soup\n"];

function open(options) {
  const waiting = [];
  const displays = [];
  const refusals = [];
  const store = workIn(fakeStorage()).script;
  const opened = openSession({ script: TEA }, {
    store,
    beforeCall: () => new Promise((resolve) => waiting.push(resolve)),
    hooks: {
      stepsBegun: () => 1,
      onDisplay: (display) => displays.push(display),
      onRefusal: (text) => refusals.push(text),
    },
    ...options,
  });
  return { ...opened, store, displays, refusals, waiting,
    send: (record) => opened.session.press({ edit: "button", name: "send", record }),
    async answerAll() {
      do {
        waiting.shift()?.();
        await turn();
      } while (waiting.length > 0);
    } };
}

test("of overlapping runs the newest ends up current, and one in between never runs", async () => {
  const { session, store, requests, answerAll } = open();
  const runs = [session.replay(), session.replace(RICE), session.replace(SOUP)];
  await answerAll();
  assert.deepEqual((await Promise.all(runs)).map((run) => run?.script), [TEA, undefined, SOUP]);
  assert.equal(requests.length, 2);
  assert.deepEqual([session.shown.script, store.text, session.cue], [SOUP, SOUP, null]);
});

test("presses wait in order, and each is one Undo", async () => {
  const { session, store, send, answerAll } = open();
  send("rice");
  send("soup");
  await answerAll();
  assert.equal(session.shown.script, TEA + RICE + SOUP);
  for (const [script, saved] of [[TEA + RICE, TEA + RICE], [TEA, null]]) {
    session.undo();
    await answerAll();
    assert.deepEqual([session.shown.script, store.text], [script, saved]);
  }
  assert.equal(session.canUndo, false);
});

test("Undo takes back a press that the engine is still applying", async () => {
  const { session, send, answerAll } = open();
  send("rice");
  session.undo();
  await answerAll();
  assert.deepEqual([session.script, session.canUndo], [TEA, false]);
});

test("after a reload, Undo removes the last line", async () => {
  const { session, answerAll } = open({ script: TEA + RICE + SOUP });
  session.undo();
  await answerAll();
  assert.equal(session.shown.script, TEA + RICE);
});

test("a press never overwrites typing, and a burst of typing is one Undo", async () => {
  const { session, send, answerAll } = open();
  send("soup");
  session.type("send r");
  session.type(RICE);
  await answerAll();
  assert.equal(session.script, RICE + SOUP);
  session.undo();
  session.undo();
  await answerAll();
  assert.equal(session.shown.script, TEA);
});

test("the late answer of a stopped run does not replace the next run's", async () => {
  const { session, controller, displays, waiting, answerAll } = open();
  const stopped = session.replace(RICE);
  controller.stop();
  assert.deepEqual([await stopped, controller.state, session.script], [null, "stopped", RICE]);
  void session.replace(SOUP);
  waiting.reverse();
  await answerAll();
  assert.deepEqual(displays.map(({ run }) => run.script), [SOUP]);
  assert.equal(session.answer.script, SOUP);
});

test("Stop keeps a press, and the next run applies it once", async () => {
  const { session, controller, send, answerAll } = open();
  send("rice");
  controller.stop();
  await answerAll();
  assert.deepEqual([session.script, session.presses.length], [TEA, 1]);
  void session.replay();
  await answerAll();
  assert.deepEqual([session.shown.script, session.presses.length], [TEA + RICE, 0]);
});

test("a typo keeps the shown run, and a refused press keeps the script", async () => {
  const { session, refusals, answerAll } = open();
  void session.replay();
  session.press({ edit: "button", name: "thaw" });
  await answerAll();
  assert.deepEqual([refusals.length, session.script], [1, TEA]);
  void session.replace("sned tea\n");
  await answerAll();
  assert.deepEqual([session.shown.script, session.errors[0].line], [TEA, 1]);
});

test("a press branches from a guide's playhead, and Undo restores the saved script", async () => {
  const { session, store, displays, send, answerAll } = open({ hasGuide: true });
  void session.replace(SOUP);
  session.showGuided(TEA + TEA, { from: 0, to: 1 });
  await answerAll();
  assert.equal(store.text, SOUP);
  send("rice");
  await answerAll();
  assert.deepEqual([store.text, session.isGuided], [TEA + RICE, false]);
  session.undo();
  await answerAll();
  assert.deepEqual([store.text, session.isGuided, displays.at(-1).range],
    [SOUP, true, { from: 1, to: 1 }]);
});

test("nothing outside can assign a session's state", () => {
  const { session } = open();
  assert.deepEqual(Object.keys(session), []);
  for (const name of ["script", "isGuided", "cue", "answer", "shown", "verdict"]) {
    assert.equal(Reflect.set(session, name, null), false, name);
  }
});
