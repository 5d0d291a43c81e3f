// The inspector's verdict, and what it takes from a drop.

import assert from "node:assert/strict";
import { test } from "node:test";

import { droppedFiles } from "../../pages/inspector/dropped-files.js";
import { verdictOf } from "../../pages/inspector/verdict.js";
import { text } from "../support/messages.js";

const t = (key, values) => text("en", key, values);

test("the verdict is green only if every file was checked", () => {
  for (const [faults, checked, unchecked, state, words] of [
    [0, 2, [], "same", /^No faults/],
    [0, 1, ["a.bak"], "own", /^Files checked: 1.*Not checked: a\.bak$/],
    [0, 0, ["a.index"], "own", /^Nothing was checked/],
    [1, 1, ["a.bak"], "differs", /^Faults found: 1.*Not checked: a\.bak$/],
  ]) {
    const verdict = verdictOf(t, { faults, checked, unchecked });
    assert.equal(verdict.state, state);
    assert.match(verdict.words, words);
  }
});

const fileEntry = (name) => ({ name, isFile: true, file: (resolve) => resolve({ name }) });

/** As a browser's, its reader returns some children at a time, and at last none. */
const folderEntry = (name, children) => ({ name, isDirectory: true,
  createReader: () => ({ readEntries: (resolve) => resolve(children.splice(0, 1)) }) });

test("a drop names the folders whose files it has not taken", async () => {
  const root = folderEntry("data",
    [folderEntry("orders-0", [fileEntry("a.log")]), fileEntry("meta.properties")]);
  const items = [root, folderEntry("empty", [])]
    .map((entry) => ({ webkitGetAsEntry: () => entry, getAsFile: () => null }));
  assert.deepEqual(await droppedFiles({ items }),
    { files: [{ name: "meta.properties" }], folders: ["orders-0/", "empty/"] });
});
