// The learner's name in a progress file, and in the name of that file.

import assert from "node:assert/strict";
import { test } from "node:test";

import { readCourseWork } from "../../ui/saved/course-work.js";
import { formatFile, readFile } from "../../ui/saved/file.js";
import { fileNameOf, plainName } from "../../ui/saved/learner.js";
import { Progress } from "../../ui/saved/progress.js";
import { fakeStorage, tabOn } from "../support/storage.js";

const work = readCourseWork("/", tabOn(fakeStorage()));
const saved = (learner) => JSON.parse(formatFile({ work, learner, savedAt: new Date(0) }));
const loaded = (json) => readFile(new Blob([JSON.stringify(json)]));

test("a name becomes one short line of visible text", () => {
  for (const [given, name] of [
    ["น้ำผึ้ง ศรีสวัสดิ์", "น้ำผึ้ง ศรีสวัสดิ์"],
    ["  Zoe\u0308\tO'Neil\r\n", "Zoë O'Neil"],
    ["<b>Ada</b>", "<b>Ada</b>"],
    ["a\x1b[2J\0\x9bb\u2028c", "a [2J b c"],
    ["\u202eAda\u2066\u200b", "Ada"],
    [`ก${"้".repeat(50)}`, `ก${"้".repeat(4)}`],
    ["x".repeat(1e6), "x".repeat(60)],
    [`${"x".repeat(59)}😀`, "x".repeat(59)],
  ]) {
    assert.equal(plainName(given), name);
  }
});

test("a file's name is valid on Windows, macOS and Linux", () => {
  for (const [learner, suffix] of [
    ["", ""], [" ..\u202e", ""], ["CON", "-CON"], ["น้ำผึ้ง ม.4/2", "-น้ำผึ้ง-ม-4-2"],
    ['../a\\b:c*?"<>|d.exe. ', "-a-b-c-d-exe"],
  ]) {
    assert.equal(fileNameOf(learner), `kaen-log-progress${suffix}.json`);
  }
  for (const letter of ["ก", "𠮷", "\ufb2c"]) {
    assert.ok(Buffer.byteLength(fileNameOf(letter.repeat(300))) <= 255, letter);
  }
});

test("a name only adds a field beside those that release 1.0.0 reads", async () => {
  const { learner, ...others } = saved(" สมชาย\n");
  assert.equal(learner, "สมชาย");
  assert.deepEqual(others, saved(""));
  assert.equal(others.version, 1);
  assert.equal((await loaded(saved("สมชาย"))).learner, "สมชาย");
});

test("a file loads whatever its name is", async () => {
  for (const [learner, name] of [[undefined, ""], [7, ""], [["a"], ""], ["\u202eA\nB", "A B"]]) {
    const file = await loaded({ ...saved(""), learner });
    assert.deepEqual([file.learner, file.work], [name, work]);
  }
});

test("the name is no part of the work, and clearing removes it", () => {
  const storage = fakeStorage({ "kaen-log learner /": "Ada", "kaen-log learner /b/": "Bo" });
  assert.deepEqual(readCourseWork("/", tabOn(storage)), work);
  new Progress("/", "b1", tabOn(storage)).clear();
  assert.deepEqual({ ...storage }, { "kaen-log learner /b/": "Bo" });
});
