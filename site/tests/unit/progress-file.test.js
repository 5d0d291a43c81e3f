// Saving progress as a file, and merging one into another copy of the course.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { summarize } from "../../pages/progress/summary.js";
import { readCourseWork, writeCourseWork } from "../../ui/saved/course-work.js";
import { formatFile, readFile } from "../../ui/saved/file.js";
import { mergeWork } from "../../ui/saved/merge.js";
import { Progress } from "../../ui/saved/progress.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";

const fileOf = (work) => formatFile({ work, savedAt: new Date(0) });
const workOf = (storage, root = "/") => readCourseWork(root, tabOn(storage));

/** Saves the work below "/" as a file, and merges that into a copy of the course. */
async function carry(from, to, root = "/") {
  const { work } = await readFile(new Blob([fileOf(workOf(from))]));
  return writeCourseWork(root, mergeWork(workOf(to, root), work, work.progress.build), tabOn(to));
}

/** Returns the storage of a learner whose every answer depends on n. */
function learner(n, limit) {
  const storage = fakeStorage({ "kaen-log speed": `${n}` }, limit);
  const progress = new Progress("/", "b1", tabOn(storage));
  progress.keepSolved(n === 1 ? "page" : "other");
  progress.prove(`demo#${n}`, true);
  progress.keepAnswer("page#quiz", n);
  progress.keepGuess("page#size", { guess: `${n}`, value: "2" });
  const work = workIn(storage);
  work.script.save(`script ${n}`);
  work.addHelp({ hintsOpened: n, solutionShown: n === 1 });
  work.updateAttempt(() => ({ chosen: [`choice ${n}`], fix: [`["@a ${n}",""]`], replays: n }));
  return storage;
}

const fixtures = new URL("../fixtures/", import.meta.url);
const records = readdirSync(fixtures, { recursive: true })
  .filter((name) => /^v\d+\/[\w-]+\.json$/.test(name))
  .map((name) => [name, JSON.parse(readFileSync(new URL(name, fixtures)))])
  .map(([name, json]) => [name, name.endsWith("local-storage.json") ? json : json.storage])
  .filter(([, stored]) => stored);

test("what each release stored survives a save, and a load under another path", async () => {
  assert.ok(new Set(records.map(([name]) => name.split("/")[0])).size >= 5);
  const addedSince = { solved: [], otherAnswers: [] };
  for (const [name, stored] of records) {
    const copy = fakeStorage();
    await carry(fakeStorage(stored), copy, "/a/b/");
    for (const [key, text] of Object.entries(stored)) {
      const moved = copy[key.replace(" /", " /a/b/")];
      const isOfAuthor = key.includes("/lesson/") || key.includes("/embed.html ");
      if (isOfAuthor) assert.equal(moved, undefined, "an author's page stays out");
      else if (key === "kaen-log learner /") assert.equal(moved, undefined, "a name is no work");
      else if (key.endsWith(" mode")) assert.equal(moved, undefined, "1.1.0 would refuse the file");
      else if (key !== "kaen-log /") assert.equal(moved, text, `${name}: ${key}`);
      else assert.deepEqual(JSON.parse(moved), { ...addedSince, ...JSON.parse(text) });
    }
  }
});

test("the manual's file of version 1 opens", async () => {
  const manual = readFileSync(new URL("../../docs/json.md", import.meta.url), "utf8");
  const [, example] = /\n## The progress file\n[^]*?```json\n([^]*?)```/.exec(manual);
  const { work } = await readFile(new Blob([example]));
  assert.deepEqual(work.progress.solved, ["primer"]);
});

test("a merge keeps both sides, and a second one changes nothing", async () => {
  const [ours, theirs] = [learner(1), learner(2)];
  await carry(theirs, ours);
  const { progress, preferences } = workOf(ours);
  assert.deepEqual(progress, {
    build: "b1",
    proved: ["demo#1", "demo#2"],
    solved: ["page", "other"],
    guesses: { "page#size": { guess: "1", value: "2" } },
    answers: { "page#quiz": 1 },
    otherAnswers: [["page#quiz", 2], ["page#size", { guess: "2", value: "2" }]],
  });
  const { script, help, attempt } = workIn(ours);
  assert.deepEqual([script.text, script.others], ["script 1", ["script 2"]]);
  assert.equal(preferences.speed, "1");
  assert.deepEqual(help, { hintsOpened: 2, solutionShown: true });
  assert.deepEqual([attempt.chosen, ...attempt.otherChosen], [["choice 1"], ["choice 2"]]);
  assert.deepEqual([attempt.fix, ...attempt.otherFixes], [['["@a 1",""]'], ['["@a 2",""]']]);

  const merged = { ...ours };
  await carry(theirs, ours);
  await carry(ours, ours);
  assert.deepEqual({ ...ours }, merged);
});

test("scripts for several versions of a lesson can all be opened after a merge", async () => {
  const histories = [["1"], ["2"], ["1", "2"], ["2", "1"]];
  const storageWith = (side, versions) => {
    const storage = fakeStorage();
    for (const script of versions) workIn(storage, { script }).script.save(side + script);
    return storage;
  };
  for (const [a, b] of histories.flatMap((one) => histories.map((other) => [one, other]))) {
    const ours = storageWith("a", a);
    await carry(storageWith("b", b), ours);
    const offered = ["1", "2"].map((script) => workIn(ours, { script }).script)
      .flatMap(({ text, others }) => [text, ...others]).filter(Boolean);
    const written = [...a.map((version) => `a${version}`), ...b.map((version) => `b${version}`)];
    assert.deepEqual(new Set(offered), new Set(written));
  }
});

test("a merge that does not fit changes nothing", async () => {
  const limit = { characters: Infinity };
  const ours = learner(1, limit);
  const before = { ...ours };
  limit.characters = Object.entries(ours).flat().join("").length + 80;
  assert.equal(await carry(learner(2), ours), false);
  assert.deepEqual({ ...ours }, before);
});

test("work that the browser refused to store is in the file", () => {
  const tab = tabOn(fakeStorage({}, { characters: 0 }));
  new Progress("/", "b1", tab).keepSolved("page");
  assert.deepEqual(readCourseWork("/", tab).progress.solved, ["page"]);
});

test("each kind of bad file has its own error", async () => {
  const work = workOf(learner(1));
  const good = fileOf(work);
  for (const [problem, ...texts] of [
    ["foreign", "", "null", "[]", '{"name":"kaen-log"}', "PK\x03\x04", "send tea"],
    ["newer", good.replace('"version": 1', '"version": 2')],
    ["oversized", good + " ".repeat(20e6)],
    ["damaged", good.slice(0, -9), good.replace("script 1", "script 7"), good.replace("1970", "x"),
      fileOf({}), fileOf({ ...work, progress: { solved: 7 } }),
      fileOf({ ...work, elements: { "page id": 7 } }),
      fileOf({ ...work, elements: { "other-copy/page id": "send tea" } })],
    [undefined, `\ufeff${good.replaceAll("\n", "\r\n")}`, JSON.stringify(JSON.parse(good))],
  ]) {
    for (const text of texts) {
      assert.equal((await readFile(new Blob([text]))).problem, problem, text.slice(0, 400));
    }
  }
});

test("the summary counts each page's work, and the pages that this copy lacks", () => {
  const page = { name: "page", kind: "lesson", rightAnswers: { "page#quiz": 1, "guess#a": 0 } };
  const untouched = { name: "pager", kind: "incident", rightAnswers: {} };
  const work = mergeWork(workOf(learner(1)), workOf(learner(2)), "b1");
  assert.deepEqual(summarize([page, untouched], work), {
    lessons: { done: 1, all: 1 },
    levels: { done: 0, all: 0 },
    incidents: { done: 0, all: 1 },
    answers: { count: 1, right: 1 },
    unknownPages: 1,
    pages: [{ page, isSolved: true, hasElementWork: true, hints: 2, sawSolution: true, replays: 2,
      answers: { count: 1, right: 1 }, guesses: { count: 1, right: 0 },
      otherAnswers: { count: 1, right: 0 }, texts: ["script 1", "script 2", "@a 1", "@a 2"] }],
  });
});

test("a wrong guess before a step is listed, and is no wrong answer", () => {
  const storage = fakeStorage();
  new Progress("/", "b1", tabOn(storage)).keepAnswer("guess#a", 1);
  const page = { name: "page", kind: "lesson", rightAnswers: { "guess#a": 0 } };
  const { answers, pages } = summarize([page], workOf(storage));
  assert.deepEqual([answers, pages[0].guesses], [{ count: 0, right: 0 }, { count: 1, right: 0 }]);
});

test("a merge keeps both sides' programs, and the summary shows them", async () => {
  const [ours, theirs] = [fakeStorage(), fakeStorage()];
  for (const [name, storage] of Object.entries({ our: ours, their: theirs })) {
    workIn(storage).script.save(`${name} draft`);
    workIn(storage).keepHeld(`${name} solution`);
  }
  await carry(theirs, ours);
  const { script, held } = workIn(ours);
  assert.deepEqual([script.text, held, script.others],
    ["our draft", "our solution", ["their draft", "their solution"]]);
  const { pages } = summarize([{ name: "page", kind: "level", rightAnswers: {} }], workOf(ours));
  assert.deepEqual(pages[0].texts, ["our draft", "our solution", "their draft", "their solution"]);
});
