// The panels of a lesson: the bytes of a cut, the ages against retention, and the pile of a lag.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Overview } from "../../ui/cluster/overview/overview.js";
import { Records } from "../../ui/cluster/records.js";
import { translator } from "../../ui/base/i18n.js";
import { Stage } from "../../ui/stage/stage.js";
import "../support/controls.js";
import "../support/messages.js";
import { record } from "../support/recordings.js";
import { apart, readScene } from "../support/scene.js";

const nodesOf = (node) => node.tag ? [node, ...node.children.flatMap(nodesOf)] : [];

async function draw(script, options, Picture = Stage) {
  const recording = await record(script.split("; "));
  const picture = new Picture(translator("en"), () => {});
  picture.load(recording, { isSimplified: true, ...options });
  const view = picture.view({ width: 320, height: 0, time: Infinity, isSimplified: true });
  const texts = readScene(view).texts.filter(({ within }) => within.panel);
  apart(texts);
  return {
    words: texts.map(({ name }) => name).join("|"),
    /** Returns the first shape of each group that has a data attribute. */
    shapes: (name) => nodesOf(view).filter(({ props }) => `data-${name}` in props)
      .map(({ props, children }) => ({ ...children[0].props, name: props[`data-${name}`] })),
  };
}

test("a cut file is drawn to scale, before and after recovery", async () => {
  const cut = (n) => `send tea; send soup mango --crash-after page-cache --keep ${n}`;
  for (const [script, expected, words] of [
    [cut(15), "damaged 15,missing 69", /has 86 bytes\|15 B unreadable\|69 B not on disk$/],
    [`${cut(15)}; restart`, "missing 69,dropped 15", /has 71 bytes\|recovery cut 15 B/],
    [`${cut(83)}; restart`, "missing 1,dropped 83", /recovery cut 83 B\|1 B not on disk$/],
    [`${cut(83)}; restart; resend`, "synced 84", /has 155 bytes$/],
    ["send tea; send rice; send soup; crash; flip 140", "damaged 72,damaged 72", /144 B unread/],
  ]) {
    const picture = await draw(script);
    const [tea, ...rest] = picture.shapes("bytes");
    const spans = rest.map(({ name, width }) => `${name} ${Math.round(71 * width / tea.width)}`);
    assert.equal(spans.join(), expected);
    assert.match(picture.words, words);
  }
  assert.equal((await draw(cut(15), { isSimplified: false })).words, "");
});

test("the records' ages stand against the topic's retention", async () => {
  const { words, shapes } = await draw(
    "config segment.bytes=100 retention.ms=36h; send tea; wait 3d; send rice; wait 1d; retain");
  const [tea, rice] = shapes("age");
  assert.equal(words, "Age|tea|rice|retention 36 h");
  assert.equal(tea.width, 4 * rice.width);
});

test("a lag has a brick for each record, in both pictures, if an author asks for it", async () => {
  const script = "config partitions=2; consumer k --group cooks; rebalance; "
    + "send a b --partition 0; send c d e f g --partition 1";
  for (const Picture of [Stage, Overview]) {
    const { words, shapes } = await draw(script, { hasLag: true }, Picture);
    assert.equal(words, "lag 7|P0: 2|P1: 5");
    assert.deepEqual(shapes("heap").map(({ d }) => d.match(/M/g).length), [2, 5]);
    assert.equal((await draw(script, {}, Picture)).words, "");
    assert.equal((await draw("send tea", { hasLag: true }, Picture)).words, "");
  }
});

test("under a slider, an empty buffer shows the longest wait", async () => {
  const script = "config mode=kafka; producer till linger.ms=500; wait 1s; send tea; wait 1s";
  const peers = [await record(script.split("; "))];
  assert.match((await draw(script, { peers }, Records)).words, /tea waited 50\d ms/);
  assert.match((await draw(script, {}, Records)).words, /no batch is waiting/);
});
