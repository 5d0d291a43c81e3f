// The drawings of a key's hash, of a fetch's limits and of a lookup.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { describe } from "../../ui/stage/describe.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { SLACK, contains, gap, readScene } from "../support/scene.js";
import { ciTest } from "../support/tier.js";

const SHOP = "config partitions=3; producer till; consumer kitchen; ";
const MOVED = "config partitions=2; send table1=rice; topic orders partitions=3; send table1=no";
const BATCHES = "send tea rice soup; send noodles; send mango; ";
const INDEXED = `config index.interval.bytes=100; ${"send tea; ".repeat(5)}`;
const guess = { targets: [], labels: [], said: null, choose() {} };

/** Returns the stage at the end of a script, and during a guess about its last command. */
async function play(script, lang = "en") {
  const recording = await record(script.split("; "));
  const stage = new Stage(translator(lang), () => {});
  stage.load(recording);
  const at = (time, more) => readScene(stage.view({ width: 762, height: 0, time, ...more }));
  return { at, stage, recording, end: at(recording.events.length),
    asked: at(recording.starts.at(-1), { guess }),
    text: describe(translator(lang), recording.stateAt(Infinity)).join("\n") };
}

const words = ({ texts }, mark, value) =>
  texts.filter(({ within }) => within[mark] === value).map(({ name }) => name).join("|");
const chain = (scene) => words(scene, "look", "chain");
const wires = ({ lines }) => lines.filter(({ within }) => within.look === "chain")
  .map(({ within }) => within.wire.split(" ")[1]);

test("a key leads to its partition, and a guess shows only the key", async () => {
  const { end, asked, text } = await play(`${SHOP}send table2=rice; send table1=soup`);
  assert.match(chain(end), /table1\|1427030709\|.*mod 3.*\|0\|.*P0$/);
  assert.match(chain(asked), /of soup\|table1\|\?\|.*\|\?\|.*\?$/);
  assert.deepEqual([wires(end), wires(asked)], [["orders-0"], []]);
  assert.match(text, /hash 1427030709\. That mod 3 is 0, so till picks orders-0/);
  assert.match(chain((await play(`${SHOP}send table1=tea; poll`)).asked), /1427030709/);
});

test("the card follows a grown topic, several keys, no key and another producer", async () => {
  assert.match(chain((await play(MOVED)).end), /mod 3\|0\|.*now\|P0\|mod 2\|1\|before\|P1/);
  assert.deepEqual(wires((await play(`${SHOP}send table2=a table1=b table2=c`)).end),
    ["orders-2", "orders-0"]);
  assert.match(chain((await play(`${SHOP}send a; send b`)).end), /no key\|in turn\|.*P1$/);
  assert.match(chain((await play(`${SHOP}send a; producer bar; send table1=b`)).end), /^bar.*P0$/);
});

test("groups, replicas and commits have no card", async () => {
  for (const script of [`${SHOP}consumer k --group g`, `${SHOP}send a; poll; commit`,
    "config partitions=3 replicas=2"]) {
    assert.equal(chain((await play(`${script}; send table1=tea`)).end), "");
  }
});

test("batches stand against max bytes", async () => {
  const { end, asked, text } = await play(`${BATCHES}fetch 0 --max-bytes 200`);
  assert.equal(words(end, "bar", "sent"), "tea, rice, soup|✓ 93 B|noodles|✓ 75 B");
  assert.equal(words(end, "bar", "left"), "mango|73 B");
  assert.match(words(asked, "panel", "sizes"), /^[^✓]*max bytes 200/);
  assert.match(text, /max bytes 200\. Sent 168 B: the next batch does not fit/);
  assert.match(words((await play(`${BATCHES}fetch 2 --max-bytes 10`)).end, "panel", "sizes"),
    /✓ 93 B.*first batch always comes whole/);
});

test("min bytes that are too low, and too high", async () => {
  const fill = async (n) => (await play(`fetch 0 --min-bytes ${n}; send tea; send rice`)).end;
  assert.equal(words(await fill(1), "bar", "left"), "rice|72 B");
  assert.match(words(await fill(200), "panel", "sizes"), /143 of 200 B/);
});

test("a lookup jumps to one entry, which a guess does not give away", async () => {
  const { end, asked, text } = await play(`${INDEXED}lookup 0; lookup 3`);
  assert.deepEqual([words(end, "entry", "chosen"), words(end, "span", "scanned"),
    words(end, "span", "found")], ["offset 2|byte 142", "offset 2", "✓ offset 3"]);
  assert.match(words(end, "panel", "lookup"), /355 B.*scans 2 headers\|skips 142 B\|read 193 B/);
  assert.equal(words(asked, "entry", "other"), "offset 2|byte 142|offset 4|byte 284");
  assert.equal(words(asked, "span", "found"), "");
  assert.match(text, /jumps to byte 142/);
});

ciTest("no words overlap, leave the stage or are shortened, apart from records", async () => {
  const long = "x".repeat(40);
  for (const script of [MOVED, `${SHOP}send tea; send a=b --partition 1; send ${long}=${long}`,
    `${SHOP}send a=1 b=2 tea ${long}=3 c=4 d=5 e=6; poll; process`,
    `${BATCHES}fetch 0 --max-bytes 1; fetch 0 --max-bytes 167; fetch 0 --max-bytes 1000000`,
    "fetch 0 --min-bytes 90 --max-bytes 150; send a; send b; fetch 2 --min-bytes 9; wait 1s",
    `${INDEXED}lookup 0; lookup 2; lookup 4; roll; send tea; lookup 5`,
    `${INDEXED}${"send tea; ".repeat(30)}lookup 3; lookup 34; fetch 0 --max-bytes 2000`]) {
    for (const lang of ["en", "th"]) {
      const { at, stage, recording: { starts, events } } = await play(script, lang);
      const frames = [320, 390, 600, 730, 762, 1920].flatMap((width) => [...starts, events.length]
        .slice(-6).flatMap((time) => [{ width, time }, { width, time, guess }]));
      for (const { time, ...frame } of frames) {
        const { texts } = at(time, frame);
        const room = { x: 0, y: 0, w: frame.width, h: stage.height(frame.width) };
        for (const a of texts.filter(({ within }) => within.panel || within.look === "chain")) {
          const where = `"${a.name}" at ${frame.width} px in ${lang}: ${script}`;
          assert.ok(a.size >= 12 && contains(room, a), where);
          assert.ok(a.within.bar || !/[^x]…/.test(a.name), where);
          assert.equal(texts.find((b) => a !== b && gap(a, b) < -SLACK)?.name, undefined, where);
        }
      }
    }
  }
});
