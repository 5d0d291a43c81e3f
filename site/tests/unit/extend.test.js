// The engine's partial answers, joined as the page joins them.

import assert from "node:assert/strict";
import { test } from "node:test";

import { callPlayground } from "../../runtime/calls.js";
import { extendAnswer } from "../../runtime/extend.js";
import { createGoRuntime } from "../../runtime/go-runtime.js";
import { makeGo, programBytes } from "../support/host.js";

test("ticks and presses add up to the answer for their script, less the stale goal", async () => {
  const engine = createGoRuntime(await WebAssembly.compile(programBytes()), makeGo);
  const ask = (script, edit) =>
    callPlayground(engine, script, { ...edit, lang: "th", goal: "expect leader=A" }, {});
  const tick = { edit: "run", ms: 1000 };
  const slide = (rate) => ({ edit: "button", name: "load", rate });
  let answer = await ask("config mode=kafka\nload 1/s\nwait 1s\n");
  for (const edit of [tick, slide("2"), slide("3"), slide("3"), tick, tick]) {
    answer = extendAnswer(answer, await ask(answer.script, { ...edit, after: answer.events }));
  }

  const replay = await ask("config mode=kafka\nload 1/s\nwait 2s\nload 3/s\nwait 2s\n");
  for (const field of ["script", "text", "bytes", "steps", "controls", "nowMs"]) {
    assert.deepEqual(answer[field], replay[field], field);
  }
  assert.equal(answer.story.steps.length, replay.story.steps.length);
  assert.deepEqual(answer.story.steps.flat().map(({ id }) => id - 1),
    [...Array(answer.events).keys()]);
  assert.equal(answer.goal, undefined);
});
