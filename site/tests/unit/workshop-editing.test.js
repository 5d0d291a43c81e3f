// The workshop's editor: edits of whole lines, and which program is kept.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Draft } from "../../ui/workshop/draft.js";
import {
  breakLine, indent, lineAt, moveDown, moveUp, outdent, selectLine,
} from "../../ui/workshop/line-edits.js";
import { fakeStorage, workIn } from "../support/storage.js";

/** Applies an edit to a text whose selection is between "«" and "»". */
function edited(edit, marked) {
  const { text, start, end } = edit({
    text: marked.replace(/[«»]/g, ""), start: marked.indexOf("«"), end: marked.indexOf("»") - 1,
  });
  return `${text.slice(0, start)}«${text.slice(start, end)}»${text.slice(end)}`;
}

test("an edit changes whole lines, and the selection stays with its text", () => {
  for (const [edit, before, after] of [
    [moveUp, "a\nb«»b\nc\n", "b«»b\na\nc\n"],
    [moveUp, "«»a\nb\n", "«»a\nb\n"],
    [moveUp, "\n«a\nb»", "«a\nb»\n"],
    [moveDown, "«a\n»b\nc\n", "b\n«a\n»c\n"],
    [moveDown, "a«»\nb", "b\na«»"],
    [moveDown, "a\n«»b\n", "a\n«»b\n"],
    [indent, "a«a\nb»b\nc", "    a«a\n    b»b\nc"],
    [outdent, "  «»    a", "«»  a"],
    [outdent, "\t«a\nb\n  c»", "«a\nb\nc»"],
    [breakLine, "    a«»", "    a\n    «»"],
    [breakLine, "    if a:«b»\n", "    if a:\n        «»\n"],
  ]) {
    assert.equal(edited(edit, before), after, `${edit.name} of ${JSON.stringify(before)}`);
  }
});

test("a line's number leads to its start, and back", () => {
  const text = "a\n\nccc\n";
  for (const [line, start] of [[1, 0], [2, 2], [3, 3], [4, 7]]) {
    assert.equal(selectLine(text, line).start, start);
    assert.equal(lineAt(text, start), line);
  }
});

const LEVEL = { program: "start", solution: "solution" };
const draftOn = (storage) => new Draft(LEVEL, workIn(storage, { published: Object.values(LEVEL) }));

test("a program is saved as it is typed, even an empty one", () => {
  const storage = fakeStorage();
  assert.ok(draftOn(storage).isStart);
  for (const text of ["mine", ""]) {
    draftOn(storage).type(text);
    assert.equal(draftOn(storage).text, text);
  }
});

test("a replaced program is set aside, unless the level can give it again", () => {
  const draft = draftOn(fakeStorage());
  draft.type("mine");
  for (const text of [LEVEL.solution, LEVEL.program]) {
    draft.replace(text);
    assert.deepEqual([draft.text, draft.others], [text, ["mine"]]);
  }
  draft.replace("mine");
  assert.deepEqual(draft.others, []);
});

test("a linked program is not saved until it is edited, which sets the reader's own aside", () => {
  const storage = fakeStorage();
  const draft = draftOn(storage);
  draft.type("mine");
  draft.showLinked("theirs\r\n");
  assert.deepEqual([draft.text, draftOn(storage).text], ["theirs\n", "mine"]);
  draft.type("theirs, edited");
  const reopened = draftOn(storage);
  assert.deepEqual([reopened.text, reopened.others], ["theirs, edited", ["mine"]]);
});

test("the last program that held is offered once the editor has another", () => {
  const work = workIn(fakeStorage());
  const draft = new Draft(LEVEL, work);
  draft.type("right");
  work.keepHeld("right");
  assert.equal(draft.held, null);
  draft.replace(LEVEL.program);
  assert.deepEqual([draft.held, draft.others], ["right", []]);
});
