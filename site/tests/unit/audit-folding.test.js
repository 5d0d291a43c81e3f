import assert from "node:assert/strict";
import { test } from "node:test";

import { foldLines } from "../../pages/audit/folding.js";

const range = (first, last) => ({ first, last });

test("a short paste is shown whole", () => {
  assert.deepEqual(foldLines(6, [{ line: 1, kind: "fix" }], []), [1, 2, 3, 4, 5, 6]);
});

test("a paste without marks shows its start", () => {
  assert.deepEqual(foldLines(40, [], []).slice(-2), [14, range(15, 40)]);
});

test("a cause keeps its context, and a line that was only read does not", () => {
  assert.deepEqual(foldLines(40, [{ line: 10, kind: "read" }, { line: 30, kind: "fix" }], []),
    [range(1, 9), 10, range(11, 26), 27, 28, 29, 30, 31, range(32, 40)]);
});

test("opened lines are shown, and so is a gap of two lines", () => {
  assert.deepEqual(foldLines(20, [{ line: 3, kind: "read" }], [range(17, 18), range(99, 99)]),
    [1, 2, 3, range(4, 16), 17, 18, 19, 20]);
});

test("a cause is shown after more marks than can be drawn", () => {
  const marks = Array.from({ length: 5000 }, (_, i) => ({ line: i + 1, kind: "read" }));
  assert.deepEqual(foldLines(5001, [...marks, { line: 5001, kind: "fix" }], []).slice(100),
    [range(101, 4997), 4998, 4999, 5000, 5001]);
});
