import assert from "node:assert/strict";
import { test } from "node:test";

import { fragmentOf, readFragment, stepsOf } from "../../pages/audit/link.js";

const link = ["acks=${unknown}", "producer.retries=30"];
const changes = { "try:acks": "true", "linger.ms": "5", "try:retries": "true", "answer:acks": "1" };
const fragment = fragmentOf({ values: link, changes, client: "spring" });

test("a link gives its values back, also behind a page of the single file", () => {
  for (const hash of [fragment, `#/en/check.html${fragment}`]) {
    assert.deepEqual(readFragment(hash), { client: "spring", text: link.join("\n"), changes });
  }
});

test("a link that was cut short is damaged, and a heading's is none", () => {
  for (let end = "#acks=".length; end < fragment.length; end++) {
    assert.equal(readFragment(fragment.slice(0, end)), null);
  }
  for (const hash of ["", "#limits", "#/check.html"]) assert.equal(readFragment(hash), undefined);
});

test("a link's changes become steps, and its remedy is the first to be undone", () => {
  const steps = stepsOf((key, { settings }) => `remedy: ${settings}`, changes);
  assert.deepEqual(steps.map(({ summary }) => summary),
    ["linger.ms=5", "acks=1", "remedy: acks, retries"]);
  assert.deepEqual(Object.assign({}, ...steps.map(({ request }) => request)), changes);
});

test("a link cannot turn the request into another kind", () => {
  assert.equal(readFragment("#acks=1&set:play=x&client=java"), null);
});
