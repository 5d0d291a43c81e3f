import assert from "node:assert/strict";
import { test } from "node:test";

import { fragmentOf, readFragment } from "../../pages/audit/link.js";

const link = ["acks=${unknown}", "producer.retries=30"];
const fragment = fragmentOf({ link, client: "spring" });

test("a link gives its values back, also behind a page of the single file", () => {
  for (const hash of [fragment, `#/en/check.html${fragment}`]) {
    assert.deepEqual(readFragment(hash), { client: "spring", text: link.join("\n") });
  }
});

test("a link that was cut short is damaged, and a heading's is none", () => {
  for (let end = "#acks=".length; end < fragment.length; end++) {
    assert.equal(readFragment(fragment.slice(0, end)), null);
  }
  for (const hash of ["", "#limits", "#/check.html"]) assert.equal(readFragment(hash), undefined);
});
