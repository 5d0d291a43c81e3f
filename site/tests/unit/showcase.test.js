// What the front page says about its cluster, on runs of the real engine.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { sentenceOf, shopOf } from "../../ui/showcase/shop.js";
import { text } from "../support/messages.js";
import { record } from "../support/recordings.js";

const presets = new URL("../../content/presets/index.json", import.meta.url);
const { script } = JSON.parse(readFileSync(presets))["kill-a-broker"];
const t = (key, values) => text("en", key, values);

/** Returns the shop after each event that follows the preset's script. */
async function shopsOf(...lines) {
  const recording = await record(script, lines);
  return recording.events.map((_, i) => shopOf(recording.stateAt(i + 1)))
    .slice(recording.startOf(script.length));
}

const sentencesOf = (shops) =>
  shops.map((shop) => sentenceOf(t, shop)).filter((each, i, all) => each !== all[i - 1]);

test("orders wait for a killed broker, and it gets them all when it is back", async () => {
  const shops = await shopsOf("kill A", "wait 15s", "restart A", "wait 5s");
  assert.deepEqual(sentencesOf(shops), [
    "Broker A is down.",
    "Broker A is down. Orders wait at the till until the other brokers take over.",
    "Broker A is down, but the other brokers have taken over. Orders lost: 0.",
    "Broker A is back, and has to copy the orders that it missed.",
    "Every broker has a copy of every saved order. Orders lost: 0.",
  ]);
  const countsOf = ({ sent, brokers, made }) => [sent, brokers.map(({ count }) => count), made];
  assert.deepEqual(countsOf(shops.findLast(({ brokers }) => !brokers[0].up)),
    [75, [30, 75, 75], 75]);
  assert.deepEqual(countsOf(shops.at(-1)), [90, [90, 90, 90], 90]);
});

test("a broker that is brought back at once does not end the wait", async () => {
  const shops = await shopsOf("kill A", "wait 1s", "restart A", "wait 2s");
  assert.equal(sentencesOf(shops).at(-1), t("showcase.still-stalled"));
  assert.equal(shops.at(-1).waiting, 9);
  assert.deepEqual(shops.at(-1).brokers.map(({ count }) => count), [30, 30, 30]);
});
