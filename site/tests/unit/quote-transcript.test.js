// How the block of a scenario's quote is read, and compared with what its commands print.

import assert from "node:assert/strict";
import { test } from "node:test";

import { isOfScenario, readSource } from "../../ui/quote/source.js";
import { matchEntry, scriptOf } from "../../ui/quote/transcript.js";

const keyOf = (key) => key;
const sourceOf = (block, { run = "klog play", setup = null, previous } = {}) =>
  readSource(keyOf, { run, setup }, () => block, () => previous);

test("only the command play starts a scenario", () => {
  for (const line of ["play", "klog play --lang th", "npx --no-install kaen-log play a-demo"]) {
    assert.ok(isOfScenario({ commands: [line] }), line);
  }
  for (const line of ["klog produce-demo --dir play", "klog replay", "./play/klog idem-demo"]) {
    assert.ok(!isOfScenario({ commands: [line] }), line);
  }
});

test("the script is that of the quotes above, then the setup, then the block", () => {
  const first = sourceOf("\n$ klog play\n\n> a\n  1\n\n> b 'x'\n…", { run: null, setup: "s" });
  const next = sourceOf("> c\n>\n", { run: null, setup: "\n  t\r\n  u\n", previous: first });
  assert.deepEqual(scriptOf(next.part), ["s", "a", "b 'x'", "t", "u", "c", ""]);
  assert.deepEqual(scriptOf(sourceOf("> d", { previous: next }).part), ["d"], "run starts anew");
});

test("a block that is no script is an error, and so is each quote that continues it", () => {
  for (const [block, options, problem] of [
    ["", {}, "no-prompt"], ["…\n> a", {}, "no-prompt"], ["  1\n> a", {}, "no-prompt"],
    [">a", {}, "no-prompt"], ["  > a", {}, "no-prompt"], ["> a\n$ ls", {}, "second-command"],
    ["$ klog idem-demo\n> a", {}, "two-commands"], ["> a", { run: null }, "no-command"],
    ["a", { run: "klog idem-demo", setup: "send tea" }, "setup"],
    ["> a", { run: null, previous: sourceOf("") }, "other-quote"],
  ]) {
    assert.equal(sourceOf(block, options).error?.message, `quote.error.${problem}`, block);
  }
});

const PRINTED = ["  sends 2", "  row 0", "  row 1", "  ok", "  row 0"];
const found = (under, printed = PRINTED) =>
  matchEntry(sourceOf(`> a\n${under}`).part.entries[0], printed).mismatches
    .map(({ kind, slip, line, printed: other }) => [slip ?? kind, line, other]);

test("under a command stands all that it prints, apart from gaps", () => {
  for (const under of [PRINTED.join("\n"), `${PRINTED.join("\n")}\n\n`, "…", "...\n  row 0",
    "\n…", "  sends 2\n\n…\n\n  row 0",
    "…\n  row 1\n…", "  sends 2\n…\n  row 0\n…\n  row 0", `…\n${PRINTED.join("\n")}\n…`]) {
    assert.deepEqual(found(under), [], under);
  }
  assert.deepEqual([found("", []), found("…", [])], [[], []]);
});

test("lines that are left out without a gap are named", () => {
  assert.deepEqual(found(""), [["no-lines", 1, "  sends 2"]]);
  assert.deepEqual(found("  sends 2"), [["too-few-lines", 2, "  row 0"]]);
  assert.deepEqual(found("…\n  row 1"), [["too-few-lines", 3, "  ok"]]);
  assert.deepEqual(found("  row 0\n…"), [["moved", 2, null]]);
  assert.deepEqual(found("  sends 2\n  row 1\n…"), [["moved", 3, "  row 0"]]);
});

test("a wrong line is shown with the one that is printed in its place", () => {
  assert.deepEqual(found("  sends 9\n…"), [["changed", 2, "  sends 2"]]);
  assert.deepEqual(found("…\n  row 9"), [["changed", 3, "  row 0"]], "the last line is the place");
  assert.deepEqual(found("…\n  row 9\n…"), [["several-places", 3, null]]);
  assert.deepEqual(found("  resends 2\n…"), [["not-printed", 2, "  sends 2"]]);
  assert.deepEqual(found("  ok", []), [["not-printed", 2, null]]);
  assert.deepEqual(found("…\n>b\n…"), [["prompt", 3, null]]);
});

test("a line may lose the tabs and the trailing spaces that are printed, but no others", () => {
  const printed = ["  a\tb: ", "  ", "  \tc", "  d e"];
  for (const under of [printed.join("\n"), "  a\tb:\n\n  \tc\n…", "  a  b:\n\n    c\n…"]) {
    assert.deepEqual(found(under, printed), [], under);
  }
  for (const under of ["  ab:\n…", "  a b: c\n…", "…\n  d  e", "…\n  d e ", "…\n  d\te"]) {
    assert.notDeepEqual(found(under, printed), [], under);
  }
});
