// The playground's logic, checked against the real engine.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";

import { buildModel } from "../../ui/playground/model.js";
import { readShareLink, shareLink } from "../../ui/playground/persistence.js";
import { SETTINGS, append, dedent, formatRecord } from "../../ui/playground/script.js";
import { dist } from "../support/dist.js";

const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")));
const klog = await loadKlog({ worker: false });
after(() => klog.stop());

async function stepsOf(script) {
  const { errors, steps } = await klog.play(script);
  assert.deepEqual(errors, [], script);
  return steps;
}
const play = async (...lines) => buildModel(await stepsOf(lines.join("\n")));
const pick = (batches, ...fields) => batches.map((batch) => fields.map((name) => batch[name]));

test("a retry is a second copy only without idempotence", async () => {
  const lines = ["send a --drop ack", "resend"];
  assert.deepEqual(pick((await play(...lines)).batches, "isDuplicate", "isAcked"),
    [[false, false], [true, true]]);
  const { batches, windows } = await play("producer p --idempotent", ...lines);
  assert.deepEqual(pick(batches, "isDuplicate", "isAcked"), [[false, true]]);
  assert.deepEqual([...windows], [[1000, ["0..0"]]]);
});

test("a lost batch remembers whether it was acknowledged", async () => {
  const { batches, lost } = await play("config fsync=off", "send a", "fsync", "send b",
    "send c --drop ack", "crash", "restart", "resend");
  assert.deepEqual(pick(lost, "number", "isAcked"), [[2, true], [3, false]]);
  assert.deepEqual(pick(batches, "number", "isDuplicate"), [[1, false], [3, false]]);
});

test("a torn batch stays until recovery, and two flips cancel out", async () => {
  const lines = ["send a", "send b --crash-after page-cache --keep 9", "flip 66"];
  const torn = await play(...lines);
  assert.deepEqual(pick(torn.batches, "size", "isTorn"), [[69, false], [9, true]]);
  assert.equal(torn.batches[0].flips.size, 1);
  const { batches, lost } = await play(...lines, "flip 66", "restart");
  assert.deepEqual([batches.map(({ flips }) => flips.size), lost.length], [[0], 1]);
});

test("after every step of random scripts, the picture has the batches of the log", async () => {
  const lines = ["send a b", "send c --drop ack", "resend 1", "fsync", "roll", "restart",
    "crash --keep 100\nrestart", "crash\ntear 1\nrestart --no-truncate",
    "send d --crash-after page-cache --keep 80\nrestart", "crash --keep 30\nrestart"];
  let seed = 1;
  const next = () => lines[(seed = seed * 48271 % 2147483647) % lines.length];
  for (let round = 0; round < 40; round++) {
    const script = ["config fsync=off segment.bytes=300", "send first",
      ...Array.from({ length: 15 }, () => `${next()}\nshow log`)].join("\n");
    const { steps } = await klog.play(script); // tear may stop it, at an empty segment
    steps.forEach(({ log }, i) => log && assert.deepEqual(
      pick(buildModel(steps.slice(0, i + 1)).batches, "file", "pos", "size"),
      pick(log.batches, "file", "pos", "size"), script));
  }
});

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

test("a switch changes what the engine does, and back, in any script", async () => {
  const holds = async (script, text) => text.test((await stepsOf(script)).at(-1).text);
  const effects = {
    "idempotent": ({ sends }) => sends.get(1).producerId >= 0,
    "fsync-setting": ({ segments }) => [...segments.values()].at(-1).synced > 0,
    "small-segments": ({ segments }) => segments.size > 1,
    "snapshots": (_, script) => holds(`${script}roll\nshow files`, /\.snapshot/),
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
