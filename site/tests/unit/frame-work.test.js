// The work on lessons in embed.html travels in a progress file.

import assert from "node:assert/strict";
import { test } from "node:test";

import { pagePath } from "../../ui/saved/address.js";
import { formatFile, readFile } from "../../ui/saved/file.js";
import { frameElementId, mergeFrameWork, readFrameWork } from "../../ui/saved/frame-work.js";
import { Progress } from "../../ui/saved/progress.js";
import { recorded } from "../support/releases.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";

const PATH = pagePath("/embed.html");
/** The exercise that the releases have recorded. */
const LESSON = { goal: "expect log-end=1\n", controls: ["send"],
  views: ["picture", "script", "bytes"] };
const TEA = "send tea\n";

function framed(storage, { id = "", path = PATH, lesson = LESSON } = {}) {
  const address = { path, id: id && frameElementId(id), adoptsUnnamed: id !== "" };
  return workIn(storage, lesson, address).script;
}

const fileOf = (storage, path = PATH) =>
  formatFile({ work: readFrameWork(path, tabOn(storage)), savedAt: new Date() });

async function load(storage, text) {
  const { work } = await readFile(new Blob([text]));
  assert.equal(mergeFrameWork(PATH, work, tabOn(storage)), true);
}

test("a file moves a frame's work to another copy, and has no other page's", async () => {
  const [first, second] = [fakeStorage(), fakeStorage()];
  const path = pagePath("/a/embed.html");
  framed(first, { path }).save(TEA);
  framed(first, { path: pagePath("/a/embed.html.old") }).save("send rice\n");
  const text = fileOf(first, path);
  assert.doesNotMatch(text, /rice/);

  const { work } = await readFile(new Blob([text]));
  work.elements["03-produce exercise"] = "send soup\n";
  assert.equal(mergeFrameWork(PATH, work, tabOn(second)), true);
  assert.equal(framed(second).text, TEA);
  assert.doesNotMatch(JSON.stringify(second), /soup/);
});

test("each id has its own work, whatever its text, also in a file", async () => {
  const ids = ["a", "b", "a b", "week 1.2", "แบบฝึก", "__proto__", "b72f108f"];
  const [first, second] = [fakeStorage(), fakeStorage()];
  for (const id of ids) {
    assert.equal(framed(first, { id }).text, null, id);
    framed(first, { id }).save(`# ${id}`);
  }
  await load(second, fileOf(first));
  assert.deepEqual(ids.map((id) => framed(second, { id }).text), ids.map((id) => `# ${id}`));
  assert.equal(framed(second).text, null);
});

test("a frame with an id offers its script after the author's edit", () => {
  const storage = fakeStorage();
  framed(storage, { id: "a" }).save(TEA);
  const { text, earlier } = framed(storage, { id: "a", lesson: { ...LESSON, script: "roll\n" } });
  assert.deepEqual([text, earlier], [null, TEA]);
});

test("work that was saved without an id moves once, to the first frame that opens", () => {
  const storage = fakeStorage();
  framed(storage).save(TEA);
  const scripts = () => ["a", "b", ""].map((id) => framed(storage, { id }).text);
  assert.deepEqual(scripts(), [TEA, null, null]);
  framed(storage).save("send rice\n");
  assert.deepEqual(scripts(), [TEA, null, "send rice\n"]);
});

const withoutIds = recorded("frame-work.json").filter(({ text }) => !text.includes("&id="));

for (const { release, text } of withoutIds) {
  const { storage: stored, file } = JSON.parse(text);

  test(`the work of ${release} opens with an id or without, and gives the same file`, () => {
    for (const id of ["", "a"]) assert.equal(framed(fakeStorage(stored), { id }).text, TEA);
    assert.deepEqual(JSON.parse(fileOf(fakeStorage(stored))).work, JSON.parse(file).work);
  });

  test(`a file of ${release} loads into a frame with an id, beside its own script`, async () => {
    const storage = fakeStorage();
    framed(storage).save("send rice\n");
    framed(storage, { id: "a" });
    for (let times = 0; times < 2; times++) {
      await load(storage, file);
      const { text: script, others } = framed(storage, { id: "a" });
      assert.deepEqual([script, others], ["send rice\n", [TEA]]);
    }
    assert.equal(framed(storage, { id: "b" }).text, null);
  });
}

test("clearing the course's progress also clears its frames", () => {
  const storage = fakeStorage();
  const other = { path: pagePath("/copy/embed.html") };
  framed(storage, { id: "a" }).save(TEA);
  framed(storage, other).save(TEA);
  new Progress("/", "", tabOn(storage)).clear();
  assert.deepEqual([framed(storage, { id: "a" }).text, framed(storage, other).text], [null, TEA]);
});
