// The work on lessons in embed.html travels in a progress file.

import assert from "node:assert/strict";
import { test } from "node:test";

import { formatFile, readFile } from "../../ui/saved/file.js";
import { readFrameWork, writeFrameWork } from "../../ui/saved/frame-work.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";

const lesson = { goal: "expect log=tea\n" };
const framed = (storage, path) => workIn(storage, lesson, { path, id: "" });

test("a file moves a frame's work to another copy, and has no other page's", async () => {
  const [first, second] = [fakeStorage(), fakeStorage()];
  framed(first, "/a/embed.html").script.save("send tea\n");
  framed(first, "/a/embed.html.old").script.save("send rice\n");
  const text = formatFile({ work: readFrameWork("/a/embed.html", tabOn(first)),
    savedAt: new Date() });
  assert.doesNotMatch(text, /rice/);

  const { work } = await readFile(new Blob([text]));
  work.elements["03-produce exercise"] = "send soup\n";
  assert.equal(writeFrameWork("/b/embed", work, tabOn(second)), true);
  assert.equal(framed(second, "/b/embed").script.text, "send tea\n");
  assert.doesNotMatch(JSON.stringify(second), /soup/);
});
