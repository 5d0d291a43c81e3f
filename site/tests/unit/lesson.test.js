// An author's lesson as it is read from markup, and the reader's saved script for it.

import assert from "node:assert/strict";
import { test } from "node:test";

import { h } from "../../ui/base/dom.js";
import { withSetup } from "../../ui/session/draft.js";
import { readLesson, textOf } from "../../ui/source/lesson.js";
import { sourceOf } from "../../ui/source/source.js";
import "../support/controls.js";

const element = (props, ...children) => h("klog-playground", props, children);

test("an attribute wins over a child, and a child over the preset", () => {
  const preset = { setup: "a\n", script: "b\n", goal: "c\n", solution: "d\n", commands: "send" };
  const { setup, script, goal, solution, commands } = readLesson(
    element({ script: "", goal: "mine", commands: "Resend, wait" },
      h("pre", { slot: "goal" }, "child"), h("pre", { slot: "solution" }, "\n  x\n  y\n")),
    { preset });
  assert.deepEqual([setup, script, goal, solution, commands],
    ["a\n", "", "mine\n", "x\ny\n", "resend wait"]);
});

test("a theme's copy buttons are no part of a lesson", () => {
  const lesson = (add) => readLesson(element({},
    add(h("pre", { slot: "setup" }, "\n  producer till\n  ")), add(h("pre", null, "send tea")),
    h("div", { slot: "goal" }, add(h("pre", null, "expect log=tea # Not yet."))),
    h("div", { slot: "hint" }, add(h("pre", null, "resend")))));
  const copy = h("button", null, "Copy");
  const inside = (...children) => (pre) => ({ ...pre, children: children.flatMap((child) =>
    child === "" ? pre.children : child) });
  for (const add of [
    inside("", copy),
    inside(h("div", { class: "buttons" }, h("button", null, "คัดลอก")), ""),
    inside("", h("span", { role: "button" }, "Copied!")),
    inside("", h("span", { class: "copy-to-clipboard" }, "Copy")),
    inside(h("a", { class: "copybtn" }, "Copy"), ""),
    (pre) => [h("a", { class: "btn copy" }, "copy"), pre],
    (pre) => [pre, h("div", { class: "toolbar" }, h("span", null, "Text"), copy)],
  ]) assert.deepEqual(lesson(add), lesson((pre) => pre));
});

test("an author's own button and a block with a button's class stay", () => {
  const { script, task } = readLesson(element({},
    h("p", { slot: "task" }, "Press ", h("button", null, "Retry")),
    h("pre", { class: "copy" }, h("code", { class: "copy" }, "send tea"))));
  assert.deepEqual([script, task.map(textOf)], ["send tea\n", ["Press Retry"]]);
});

test("parts may be wrapped, and code in a hint is not the script", () => {
  const { script, hints } = readLesson(element({},
    h("details", null, h("div", { slot: "hint" }, h("pre", null, "resend")),
      h("p", { slot: "hint" }, "second"))));
  assert.deepEqual([script, hints.map(textOf)], ["", ["resend", "second"]]);
});

test("a step's label is its first bold text, or else all of it", () => {
  const step = (...children) => h("li", { "slot": "step", "data-run": "resend" }, children);
  const { steps } = readLesson(element({}, h("ol", null,
    step(h("p", null, h("strong", null, "Retry"), " Look "), h("b", null, "here")), step("All"))));
  assert.deepEqual(steps.map(({ label, note }) => [label, note.map(textOf).join("")]),
    [[["Retry"], " Look here"], [["All"], ""]]);
});

test("commands bring their buttons, unless controls are listed", async () => {
  globalThis.__KLOG_CONTENT__ = { examples: {},
    presets: { own: { script: "", commands: "send", controls: "records" } } };
  const read = async (props) => (await sourceOf(String, element(props), () => null)).controls;
  assert.deepEqual(await read({ commands: "poll, seek poll flip constructor" }),
    ["poll", "replay", "play", "undo", "reset"]);
  assert.deepEqual(await read({ commands: "poll", controls: "send" }), ["send"]);
  assert.deepEqual(await read({ preset: "own" }), ["records"]);
  assert.deepEqual(await read({ preset: "own", commands: "resend" }),
    ["retry", "play", "undo", "reset"]);
});

test("steps continue the setup and the script, and each needs commands", async () => {
  globalThis.__KLOG_CONTENT__ = { presets: {}, examples: {} };
  const read = (...runs) => sourceOf((key, { number }) => `${key} ${number}`,
    element({ setup: "a", script: "b" },
      runs.map((run) => h("p", { "slot": "step", "data-run": run }))), () => null);
  assert.equal((await read("c\nd", "e")).script, "a\nb\nc\nd\ne\n");
  await assert.rejects(read("c", " "), { message: "play.bad-step 2" });
});

test("a script from before a lesson had a setup gets it once, and keeps its other lines", () => {
  assert.equal(withSetup("a\nb\n", "a\nb\nc\n"), "a\nb\nc\n");
  assert.equal(withSetup("a\nb\n", "x\na\nb\nb\n"), "a\nb\nx\nb\n");
});
