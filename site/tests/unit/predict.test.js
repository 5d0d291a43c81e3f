// A prediction is judged by its value, and not by how it was written.

import assert from "node:assert/strict";
import { test } from "node:test";

import { isRightGuess } from "../../pages/lesson/predict.js";

test("every way to write the right number is right", () => {
  for (const [value, ...guesses] of [
    ["100", "+100", "0100", "+ 0100", "๑๐๐", "+๐๑๐๐", "１００", "＋100", " 100 "],
    ["1234567", "1,234,567", "1 234 567", "1_234_567", "1\u202f234\u202f567", "1, 234, 567"],
    ["-1", "-01", "- 1", "\u22121", "\u20131", "\u20141", "\u20111", "-๑"],
    ["0", "-0", "+0", "000", "๐"],
    ["9007199254740993", "+09,007,199,254,740,993"],
  ]) {
    for (const guess of guesses) assert.ok(isRightGuess({ guess, value }), guess);
  }
});

test("another number is wrong, also where a double would round it to the right one", () => {
  for (const [value, ...guesses] of [
    ["100", "-100", "1000", "10", "1.00", "1e2", "0x64", "+-100"],
    ["0", "", "-", "+"],
    ["9007199254740993", "9007199254740992"],
  ]) {
    for (const guess of guesses) assert.ok(!isRightGuess({ guess, value }), guess);
  }
});
