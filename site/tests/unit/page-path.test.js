// A page has one key, however its URL is spelled, and the work of older releases moves there.

import assert from "node:assert/strict";
import { test } from "node:test";

import { checksum } from "../../ui/base/checksum.js";
import { pagePath } from "../../ui/saved/address.js";
import { readCourseWork } from "../../ui/saved/course-work.js";
import { recorded } from "../support/releases.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";

const SPELLINGS = ["/lesson", "/lesson/", "/lesson.html", "/lesson.htm", "/lesson/index",
  "/lesson/index.html", "/lesson/index.htm"];
const LESSON = { script: "send tea\n", goal: "expect log-end=2\n" };
const VERSION = checksum(LESSON.script + LESSON.goal);

const visit = (storage, pathname, address = {}, lesson = LESSON) =>
  workIn(storage, lesson, { path: pagePath(pathname), ...address });

/** Returns what format version 8 stored at a path, which it took as it was. */
function storedAt(path, script, id = "id") {
  const key = `kaen-log playground ${path} ${id}`;
  return {
    [key]: script,
    [`${key} for`]: `${VERSION} `,
    [`${key} others`]: JSON.stringify([`${script} before`]),
    [`${key} guess a1`]: "2",
    [`${key} help ${VERSION}`]: "1 false",
    [`${key} incident ${VERSION}`]: JSON.stringify({ fix: [script] }),
  };
}

test("different pages have different paths", () => {
  const pages = ["/", "/lesson", "/lesson/2.html", "/lesson/index/", "/lesson/reindex.html",
    "/lesson.php", "/Lesson", "/other/lesson"];
  assert.equal(new Set(pages.map(pagePath)).size, pages.length);
  assert.equal(pagePath("/index.html"), pagePath("/"));
});

test("the work at each spelling opens whole at every other, and is stored once", () => {
  for (const id of ["id", "แบบฝึก.1"]) {
    for (const saved of SPELLINGS) {
      for (const opened of SPELLINGS) {
        const storage = fakeStorage(storedAt(saved, "mine", id));
        assert.equal(visit(storage, opened, { id }).script.text, "mine", `${saved} at ${opened}`);
        assert.deepEqual({ ...storage }, storedAt("/lesson/", "mine", id));
      }
    }
  }
});

test("where several spellings have work, one opens and the rest is kept beside it", () => {
  const storage = fakeStorage(Object.assign({}, ...SPELLINGS.map((path) => storedAt(path, path))));
  const { script, attempt } = visit(storage, "/lesson");
  assert.deepEqual([script.text, ...script.others].sort(),
    SPELLINGS.flatMap((path) => [path, `${path} before`]).sort());
  assert.deepEqual([attempt.fix, ...attempt.otherFixes].flat().sort(), SPELLINGS.toSorted());
});

test("a script for an earlier version of the lesson moves too, with an id or by its place", () => {
  const edited = { ...LESSON, script: "send rice\n" };
  const named = fakeStorage(storedAt("/lesson", "mine"));
  assert.equal(visit(named, "/lesson/", {}, edited).script.earlier, "mine");

  const unnamed = fakeStorage({ ...storedAt("/lesson", "mine", "0123abcd"),
    "kaen-log playground /lesson #top": "kaen-log playground /lesson 0123abcd" });
  for (const path of ["/lesson/", "/lesson"]) {
    assert.equal(visit(unnamed, path, { id: "", place: "top" }, edited).script.earlier, "mine");
  }
});

test("work moves in a storage that is full, or else stays where it was", () => {
  const stored = storedAt("/lesson", "mine");
  const size = Object.entries(stored).flat().join("").length;
  for (let characters = size; characters < size + 10; characters++) {
    const storage = fakeStorage(stored, { characters });
    for (const path of ["/lesson/", "/lesson"]) {
      assert.equal(visit(storage, path).script.text, "mine", `with room for ${characters}`);
    }
    assert.equal(Object.keys(storage).length, Object.keys(stored).length);
  }
});

test("an author's page and a page of the course with the same name stay apart", () => {
  const course = storedAt("/primer", "of the course", "exercise");
  const storage = fakeStorage({ ...course, ...storedAt("/primer.html", "of the author") });
  assert.equal(visit(storage, "/primer.html").script.text, "of the author");
  const { elements } = readCourseWork("/", tabOn(storage));
  assert.deepEqual(Object.values(elements).sort(), Object.values(course).sort());
});

test("an element that gains an id keeps the work, unless another may own it", () => {
  const storage = fakeStorage();
  visit(storage, "/lesson", { id: "" }).script.save("mine");
  assert.equal(visit(storage, "/lesson", { adoptsUnnamed: false }).script.text, null);
  assert.equal(visit(storage, "/lesson", { adoptsUnnamed: true }).script.text, "mine");
});

test("all that the releases stored on an author's page moves unchanged", () => {
  const FORMER = "kaen-log playground /lesson/index.html ";
  const respell = (text) => text.replace(FORMER, "kaen-log playground /lesson/ ");
  const storages = ["scripts.json", "guesses.json", "incident-work.json"].flatMap(recorded)
    .map(({ text }) => JSON.parse(text)).flatMap((record) => record.visits ?? record)
    .map(({ storage }) => storage)
    .filter((stored) => Object.keys(stored).some((key) => key.startsWith(FORMER)));
  assert.ok(storages.length >= 8);
  for (const stored of storages) {
    const storage = fakeStorage(stored);
    for (const key of Object.keys(stored).filter((each) => each.startsWith(FORMER))) {
      const [name] = key.slice(FORMER.length).split(" ");
      const address = name.startsWith("#") ? { id: "", place: name.slice(1) } : { id: name };
      visit(storage, "/lesson", address);
    }
    const moved = Object.entries(stored).map((entry) => entry.map(respell));
    assert.deepEqual({ ...storage }, Object.fromEntries(moved));
  }
});
