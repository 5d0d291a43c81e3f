// A slider's notation and markup, and what kaen-log check says about them.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { h } from "../../ui/base/dom.js";
import { Slider } from "../../ui/guide/slider.js";
import { textOf } from "../../ui/source/lesson.js";
import { readSlider } from "../../ui/source/slider-markup.js";
import { expandScript, listValues, selectValues } from "../../ui/source/slider-notation.js";
import { runCommand } from "../support/command.js";
import { makeFolder } from "../support/pack.js";
import { SLIDER_LESSON } from "../support/slider.js";
import { ciTest } from "../support/tier.js";

test("the element reads a slider's notation as the site's build does", () => {
  const file = new URL("../../../scripts/site/content/guide/testdata/notation.json",
    import.meta.url);
  const { values, notes, scripts } = JSON.parse(readFileSync(file, "utf8"));
  for (const [text, want] of Object.entries(values)) {
    assert.deepEqual(listValues(text), want ?? [], text);
  }
  for (const [text, want] of Object.entries(notes)) {
    assert.deepEqual(selectValues(text, [1, 5, 500]), want ?? [], text);
  }
  for (const { lines, value, want } of scripts) assert.equal(expandScript(lines, value), want);
});

test("a slider's note follows the run that is shown, while its thumb is ahead", () => {
  const { plan, words } = readSlider(h("klog-playground", null,
    h("div", { "slot": "slider", "data-values": "1..3", "data-run": "send t%i%" },
      h("p", null, h("b", null, "Teas"), "%n% is "),
      h("ul", null, h("li", { "slot": "note", "data-values": "1 3" }, "odd"),
        h("li", { "slot": "note", "data-values": "2" }, h("b", null, "even"))), ".")));
  const session = { script: "send t1\n", shown: { script: "send t1\n" } };
  const slider = new Slider({ target: { session } }, plan, words);
  assert.deepEqual([slider.isActive, slider.value, slider.note], [false, 1, []]);

  session.shown = slider.stops[1];
  session.script = slider.stops[2].script;
  assert.equal(slider.value, 3);
  assert.equal(slider.note.map(textOf).join(""), "2 is even.");
});

/** What is replaced in the lesson, by what, and the one message about it. */
const MISTAKES = [
  ["1..3 8", "1-8", /:5: Invalid data-values="1-8"/],
  ["1..3 8", "1..3 800", /:5: %i% repeats a line at most 100 times/],
  ['value="2"', 'value="4"', /:5: .* use one of 1 2 3 8/],
  ["<b>Tea</b>", "Tea", /:5: The slider needs a label/],
  ["data-unit", "data-units", /:5: warning: a slider ignores "data-units"/],
  [/<p slot="step"[^]+?<\/p>/, "", /:3: A slider ends a guide/],
  ["</klog-", '<p slot="slider"></p></klog-', /:11: .* only one/],
  ["tea%i%", "tea$n", /:7: .* write %n% for its value/],
  ["2..8", "4..7", /:10: Invalid data-values="4..7" on a note/],
  ["The log has", "<ul></ul>", /:9: .* outside the slider/],
  ["one record.</span>", "one record.", /:9: .* close its tag/],
  ['slot="note" data-values="2', 'data-values="2', /:10: .* add slot="note"/],
  ["The log has", "After %n", /:5: "%n" shows as written/],
  ["fetch 0", "ftech 0", /:8: with the slider at 1: .*ftech/],
  ["wait 1s", "config mode=kafka", /:7: .* continues the setup/],
  ["1..3 8", "0..3 8", /:6: with the slider at 0: there is no event "append"/],
  ["log-end=%n%", "log-end=1..3", /:6: with the slider at 8: log-end/],
  ['values="1"', 'values="1..2"', /:9: with the slider at 2: log/],
  ["setup=", 'layout="calm" setup=', /:1: invalid layout="calm": use default, lesson/],
  ["setup=", "timeline setup=", /:1: warning: timeline works only with layout="lesson"/],
  ["controls=", 'commands="send wait" controls=', /:8: with the slider at 1: .*fetch/],
];

ciTest("kaen-log check reports each mistake in a slider once, at its line", () => {
  const cwd = makeFolder();
  for (const [i, [from, to]] of MISTAKES.entries()) {
    writeFileSync(join(cwd, `${i}.html`), SLIDER_LESSON.replace(from, to));
  }
  writeFileSync(join(cwd, "sound.md"), SLIDER_LESSON);
  const { stderr } = runCommand(["check", "."], { cwd });
  const lines = stderr.split("\n").filter((line) => line && !line.includes(": note: "));
  assert.equal(lines.length, MISTAKES.length, stderr);
  for (const [i, [, , want]] of MISTAKES.entries()) {
    assert.match(lines.find((line) => line.startsWith(`${i}.html:`)), want);
  }
});
