// The playground's script outside the engine: in an author's HTML, and in a share link.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { NOTE_EXAMPLES } from "../../ui/player/kafka-notes.js";
import { readShareLink, shareLink } from "../../ui/base/share-link.js";
import { dedent } from "../../ui/source/lesson.js";
import { sourceOf } from "../../ui/source/source.js";
import "../support/controls.js";

test("icons name a glyph for each client, and a wrong one is an error", async () => {
  globalThis.__KLOG_CONTENT__ = { presets: {}, examples: {} };
  const read = (icons) => sourceOf((key, { value }) => `${key} ${value}`,
    { props: { icons }, children: [] }, () => null);
  assert.deepEqual((await read("till=till, ครัว=Bowl")).icons, { till: "till", ครัว: "bowl" });
  await assert.rejects(read("till=cat"), { field: "icons", message: "run.unknown cat" });
  await assert.rejects(read("bowl"), { field: "icons", message: "play.bad-icon bowl" });
});

test("a script loses the indentation of its HTML, and gets a final newline", () => {
  assert.equal(dedent("\r\n    send a\r\n\r\n      send b\r\n  "), "send a\n\n  send b\n");
  assert.equal(dedent("\n  "), "");
});

test("a share link carries any script, and no damaged one opens", () => {
  const script = 'send "ข้าว ซอย" a=b&c#d\n';
  const link = shareLink("https://example.org/p.html?x=1#old", script);
  assert.match(link, /^https:\/\/example\.org\/p\.html\?x=1#share=[\w.-]+$/);
  assert.equal(readShareLink(link), script);
  for (let end = link.indexOf("share=") + 6; end < link.length; end++) {
    assert.equal(readShareLink(link.slice(0, end)), null);
  }
  assert.equal(readShareLink("#top"), undefined);
  assert.match(shareLink(shareLink("file:///k.html#/en/p.html", "a"), "b"),
    /^file:\/\/\/k\.html#\/en\/p\.html#share=[^#]+$/);
});

test("each of the engine's notes on the controller links to an example in Kafka mode", () => {
  const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  const ids = read("engine/internal/view/kafkanote/messages.go").match(/(?<=message\{")[^"]+/g);
  assert.deepEqual(Object.keys(NOTE_EXAMPLES).sort(), ids.sort());
  for (const name of Object.values(NOTE_EXAMPLES)) {
    assert.match(read(`site/content/scenarios/${name}.klog`), /mode=kafka/);
  }
});

test("a link of format 1 opens", () => {
  assert.equal(readShareLink("#share=1.ca797a41.c2VuZCB0ZWEK"), "send tea\n");
});
