// What kaen-log check expects MDX to refuse.

import assert from "node:assert/strict";
import { test } from "node:test";

import { mdxRefusal } from "../../cli/read/mdx-syntax.js";
import { ACCEPTED, REFUSED } from "../support/mdx-cases.js";

const refusalOf = (page, options) => mdxRefusal(page, page.indexOf("<klog-"), options);

for (const [name, page, message] of REFUSED) {
  test(`refuses ${name}`, () => assert.match(refusalOf(page)?.message ?? "", message));
}

for (const [name, page] of ACCEPTED) {
  test(`accepts ${name}`, () => assert.equal(refusalOf(page), undefined));
}

test("a site may allow comments of HTML", () => {
  const page = "<klog-demo>\n<!-- <br> -->\n</klog-demo>";
  assert.equal(refusalOf(page, { allowsComments: true }), undefined);
});

test("an expression is never run", () => {
  assert.equal(refusalOf("<klog-demo>{globalThis.hasRun = true}</klog-demo>"), undefined);
  assert.equal(globalThis.hasRun, undefined);
});
