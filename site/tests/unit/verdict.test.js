// How a demo's run is compared with its golden output.

import assert from "node:assert/strict";
import { test } from "node:test";

import { compareOutput } from "../../ui/demo/verdict.js";

const GOLDEN = "== a ==\nrow 1\nend\n\n== b ==\nok\n";
const demo = {
  text: { en: GOLDEN, th: GOLDEN.replace("ok", "ผ่าน") },
  sections: [{ id: "a", lines: "title row end" }, { id: "b", lines: "title result" }],
};

/** A run that printed text. kinds has the line ids of each section. */
const runOf = (text, golden = true, kinds = { a: "title row end", b: "title result" }) => ({
  bytes: new TextEncoder().encode(text), golden,
  sections: Object.entries(kinds).map(([id, lines]) =>
    ({ id, lines: lines.split(" ").map((line) => ({ id: line })) })),
});
const states = ({ sections }) =>
  sections.map(({ lines }) => lines.map(({ state }) => state).join(" "));
const textOf = ({ bytes }) => Buffer.from(bytes).toString();

test("before a run, the golden text of the language is shown unmarked", () => {
  const output = compareOutput(demo, "th", null);
  assert.equal(textOf(output), demo.text.th);
  assert.deepEqual(output.sections[1].lines, [{ id: "title", text: "== b ==", state: "", index: 3 },
    { id: "result", text: "ผ่าน", state: "", index: 4 }]);
  assert.equal(output.difference, null);
});

test("an identical run marks every line the same", () => {
  const output = compareOutput(demo, "en", null, runOf(GOLDEN));
  assert.deepEqual(states(output), ["same same same", "same same"]);
  assert.deepEqual([output.difference, output.changed, textOf(output)], [null, 0, GOLDEN]);
});

test("with the golden flags, one different byte is reported at its position", () => {
  const output = compareOutput(demo, "en", null, runOf(GOLDEN.replace("row 1", "row 2")));
  assert.deepEqual(states(output), ["same differs same", "same same"]);
  const { pos, line, want, got } = output.difference;
  assert.deepEqual([pos, line, want, got], [12, 2, "row 1", "row 2"]);
});

for (const [story, text] of [
  ["no final newline", GOLDEN.slice(0, -1)],
  ["a byte order mark", `\ufeff${GOLDEN}`],
  ["an extra section", `${GOLDEN}\n== c ==\n`],
  ["no output", ""],
]) {
  test(`a run with ${story} differs`, () => {
    assert.notEqual(compareOutput(demo, "en", null, runOf(text)).difference, null);
  });
}

test("a section is verified by its own bytes only", () => {
  const run = runOf(GOLDEN.replace("ok", "no"));
  const [a, b] = ["a", "b"].map((id) => compareOutput(demo, "en", id, run));
  assert.deepEqual([a.difference, textOf(a), states(a)],
    [null, "== a ==\nrow 1\nend", ["same same same"]]);
  assert.deepEqual([b.difference.pos, b.difference.got], [8, "no"]);
});

test("a section that the run did not print differs", () => {
  const output = compareOutput(demo, "en", "b",
    runOf("== a ==\nrow 1\nend\n", true, { a: "title" }));
  assert.deepEqual([states(output), output.bytes.length], [["differs differs"], 0]);
  assert.equal(output.difference.pos, 0);
});

test("with other flags, lines are changed, added or removed, and nothing differs", () => {
  const output = compareOutput(demo, "en", null,
    runOf("== a ==\nrow 7\nrow 8\nend\n\n== b ==\n", false,
    { a: "title row row end", b: "title" }));
  assert.deepEqual(states(output), ["same changed added same", "same removed"]);
  assert.equal(output.sections[1].lines[1].text, "ok");
  assert.deepEqual([output.difference, output.changed], [null, 3]);
});
