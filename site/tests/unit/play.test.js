// play() and English demos of the built module, in Node.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { isOn } from "../../ui/base/attributes.js";
import { loadEngine } from "../support/engine.js";
import { englishGolden, examples } from "../support/scenarios.js";
import { ciTest } from "../support/tier.js";

let klog;
before(async () => {
  klog = await loadEngine();
});
after(() => klog.stop());

ciTest("every example prints its golden output", async () => {
  assert.ok(examples.length >= 12);
  for (const { file, lang, script, golden } of examples) {
    const { ok, bytes, text, steps } = await klog.play(script, { lang });
    assert.ok(ok, file);
    assert.deepEqual(Buffer.from(bytes), golden, file);
    assert.equal(text, String(golden));
    assert.equal(steps.map((step) => step.text).join("\n"), text);
  }
});

test("the story and the goal come on request", async () => {
  const plain = await klog.play("send tea");
  assert.ok(!("story" in plain) && !("goal" in plain));
  const { story, goal, steps } =
    await klog.play("send tea", { story: true, goal: "resend\nexpect log=tea,tea" });
  assert.deepEqual([steps, goal], [plain.steps, { holds: true, unmet: null }]);
  assert.deepEqual(story.steps[0].filter(({ to }) => to).map(({ label }) => label), ["tea", "ack"]);
  const demo = await klog.recoveryDemo({ story: true });
  assert.equal(demo.story.steps.length, demo.sections.length);
  assert.deepEqual((await klog.run("recovery-demo --story")).story, demo.story);
});

test("a file's bytes are decoded by the engine", async () => {
  const { text } = await klog.play(Buffer.from("\ufeffsend ชา\r\n", "utf16le"));
  assert.equal(text, (await klog.play("send ชา")).text);
});

test("errors in a script resolve, with their position", async () => {
  for (const [script, exit, code, line] of [["send a\nsned", 2, "syntax", 2],
    ["expect log-end=1", 1, "expect", 1], ["#".repeat(2 ** 21), 2, "limit", 1],
    [`#${"😀".repeat(2 ** 20)}`, 2, "limit", 1]]) {
    const result = await klog.play(script);
    assert.deepEqual([result.ok, result.exit, result.errors[0].code, result.errors[0].line],
      [false, exit, code, line]);
    assert.ok(result.stderr.startsWith(`script:${line}:`));
  }
});

test("a wrong call rejects, and names the argument", async () => {
  await assert.rejects(klog.play(7), { code: "usage", field: "script" });
  await assert.rejects(klog.play("send \ud83d"), { code: "usage", field: "script" });
  await assert.rejects(klog.play("", { lang: "fr" }), { code: "invalid-option", field: "lang" });
});

test("the demos print English on request, with options as people type them", async () => {
  for (const [name, run] of Object.entries({
    "03-produce": await klog.produceDemo({ lang: "en", batches: "๓", truncateTail: "Yes" }),
    "07-idem": await klog.dedupDemo({ lang: "EN", seq: "7 – 9", resend: 1 }),
    "recovery": await klog.recoveryDemo({ lang: "en" }),
  })) assert.deepEqual(Buffer.from(run.bytes), englishGolden(name), name);
});

test("a boolean attribute means what it means to the engine", async () => {
  for (const text of ["false", "False", " OFF ", "no", "0", "๐", "true", "Yes", "on", "1"]) {
    assert.equal(isOn(text), (await klog.dedupDemo({ resend: text })).flags.resend, text);
  }
  assert.ok(isOn("") && isOn("resend") && isOn(null));
});
