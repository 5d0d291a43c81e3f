// The playground's logic, checked against the real engine.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";

import { buildModel } from "../../ui/playground/model.js";
import { readShareLink, shareLink } from "../../ui/playground/persistence.js";
import { SETTINGS, append, dedent, formatRecord, lastSend } from "../../ui/playground/script.js";
import { dist } from "../support/dist.js";

const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")));
const klog = await loadKlog({ worker: false });
after(() => klog.stop());

async function stepsOf(script) {
  const { errors, steps } = await klog.play(script);
  assert.deepEqual(errors, [], script);
  return steps;
}

test("whatever the reader types arrives as one record", async () => {
  for (const value of ["tea", "khao soi", "ข้าวซอย", "๑๒", "null", "--drop", "#1", "a,b", "=",
    "it's", '{"a":"b=c"}', "\\n", "“curly”", "„low“", "a\u00a0b", "–dash", " lead", "😀", "\t\x7f",
    "<b>"]) {
    const [{ request }] = await stepsOf(`send ${formatRecord(value, "")}`);
    assert.deepEqual(request.records, [{ key: null, value }]);
  }
  const [{ request }] = await stepsOf(`send ${formatRecord("table3=khao soi", "")}`);
  assert.deepEqual(request.records, [{ key: "table3", value: "khao soi" }]);
});

test("an empty field makes a record that reuses a few keys, if the script needs keys", () => {
  const next = (script) => formatRecord("", script);
  assert.equal(next('send "a b=c" # no key\n'), "rice");
  assert.equal(next("config cleanup.policy=compact\n"), "table1=tea");
  assert.equal(next("send a=1 b=1\nsend a=2\nsend c=1\nsend d=1\n"), "b=noodles");
});

test("the records field is the last send line", () => {
  const script = "send a\n  SEND b --acks 1\nfetch 0\n";
  assert.equal(lastSend.get(script), "b --acks 1");
  for (const text of ["", " ", "k=v  $& ", '"open']) {
    assert.equal(lastSend.set(script, text), `send a\nsend ${text}\nfetch 0\n`);
    assert.equal(lastSend.get(lastSend.set("", text)), text);
  }
});

test("a switch changes what the engine does, and back, in any script", async () => {
  const holds = async (script, text) => text.test((await stepsOf(script)).at(-1).text);
  const effects = {
    "idempotent": ({ sends }) => sends.get(1).producerId >= 0,
    "fsync-setting": ({ leader: { segments } }) => [...segments.values()].at(-1).synced > 0,
    "small-segments": ({ leader: { segments } }) => segments.size > 1,
    "snapshots": (_, script) => holds(`${script}roll\nshow files`, /\.snapshot/),
    "replicas": ({ brokers }) => brokers.size === 3,
    "epochs": async (_, script) => !await holds(`config replicas=2\n${script}replicate B\n`
      + "crash B\nrestart B", /truncates/),
    "fencing": (_, script) => holds(
      `${script}producer q --idempotent\nsend a --epoch 1\nsend b --epoch 0`, /is fenced/),
  };
  const starts = ["", "# note\n\n", "config fsync=off segment.bytes=200 # both\n",
    "CONFIG segment.ms=5000\nproducer till --idempotent --acks 1\n", "# a\nproducer till\n"];
  for (const [name, { get, set }] of Object.entries(SETTINGS)) {
    for (const start of starts) {
      let script = `${start}send a\nsend b\nsend c`;
      for (const isOn of [true, false, true]) {
        script = set(script, isOn);
        assert.equal(get(script), isOn, script);
        assert.equal(await effects[name](buildModel(await stepsOf(script)), script), isOn, script);
      }
    }
  }
});

test("a script loses the indentation of its HTML, and gets a final newline", () => {
  assert.equal(dedent("\r\n    send a\r\n\r\n      send b\r\n  "), "send a\n\n  send b\n");
  assert.equal(dedent("\n  "), "");
  assert.equal(append("send a", "crash"), "send a\ncrash\n");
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

test("a link of format 1 opens", () => {
  assert.equal(readShareLink("#share=1.ca797a41.c2VuZCB0ZWEK"), "send tea\n");
});
