// What the page says that a failed fix has changed.

import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../ui/base/i18n.js";
import { describeEffect } from "../../ui/incident/effect.js";
import { Recording } from "../../ui/player/recording.js";
import "../support/controls.js";
import "../support/messages.js";

const t = translator("en");

/** Each goal is its last state and value, and each chart has a value for each second. */
function runOf(ends, charts = {}) {
  const goals = ends.map((end) => {
    const [state, text] = end.split(" ");
    return { label: "", points: [{ timeMs: 1, state, text }] };
  });
  const events = [0, 1, 2, 3].map((second) => ({
    timeMs: second * 1000,
    changes: Object.entries(charts).map(([chart, values]) =>
      ({ table: "metrics", id: chart, set: { chart, line: "", value: values[second] } })),
  }));
  return { goals, recording: new Recording({ setup: [], steps: [events], complete: true }) };
}

test("a fix changed nothing only if the goals and every chart are the same", () => {
  const effectOf = (lag) => describeEffect(t,
    runOf(["missed 9"], { lag: [0, 5, 9, 0] }), runOf(["missed 9"], { lag }), []);
  assert.deepEqual(effectOf([0, 5, 9, 0]), [t("incident.effect.none")]);
  assert.deepEqual(effectOf([0, 4, 9, 0]), [t("incident.effect.same")]);
});

test("the first sentence says how the goals have changed", () => {
  const before = runOf(["missed 9", "missed 9", "met 1"]);
  for (const [kind, ...ends] of [
    ["same", "missed 9", "missed 9", "met 2"],
    ["moved", "missed 5", "missed 9", "met 1"],
    ["better", "met 0", "missed 9", "met 1"],
    ["worse", "met 0", "met 0", "missed 4"],
  ]) {
    assert.deepEqual(describeEffect(t, before, runOf(ends), []), [t(`incident.effect.${kind}`)]);
  }
});

test("two charts with a new peak are named, the author's first, and no rate", () => {
  const runWith = (peak) => runOf(["missed 9"], Object.fromEntries(
    ["lag", "processed", "failed", "rebalances"].map((name) => [name, [0, 1, peak, peak]])));
  assert.deepEqual(describeEffect(t, runWith(9), runWith(4), ["processed", "rebalances"]).slice(1),
    [t("incident.changed", { label: "Rebalances", from: 9, to: 4 }),
      "Lag, at its highest: 9 → 4"]);
});
