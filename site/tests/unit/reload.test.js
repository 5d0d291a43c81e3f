// Which errors are put down to an update of the site.

import assert from "node:assert/strict";
import { test } from "node:test";

import { klogError } from "../../runtime/error.js";
import { importFailed, suggestsUpdate } from "../../ui/reload.js";

globalThis.origin = "https://lessons.example";
const VIEWS = "klog-views.9036bb2da7.js";

for (const [code, path, status, expected] of [
  ["http", "klog.lzma.dc0199b732.wasm", 404, "probably"],
  ["http", `${VIEWS}?again=1`, 403, "probably"],
  ["html", "assets/client.6102dcd5d9.js", undefined, "probably"],
  ["integrity", VIEWS, undefined, "probably"],
  ["network", `https://files.example/${VIEWS}`, undefined, "perhaps"],
  ["network", VIEWS, undefined, ""],
  ["network", `file:///${VIEWS}`, undefined, ""],
  ["http", VIEWS, 503, ""],
  ["policy", VIEWS, undefined, ""],
  ["http", "tea.9036bb2da7.klog", 404, ""],
  ["html", "tea.txt", undefined, ""],
  ["http", "my-worker.js", 404, ""],
]) {
  test(`${status ?? code} for ${path} is ${expected || "not"} an update`, () => {
    const url = new URL(path, globalThis.origin).href;
    assert.equal(suggestsUpdate(klogError(code, "", { url, status })), expected);
  });
}

test("a bundler's failed import is perhaps one, and no other thrown value is", () => {
  const error = new TypeError("x");
  assert.deepEqual([error, null, "x"].map(suggestsUpdate), ["", "", ""]);
  assert.throws(() => importFailed(error), error);
  assert.equal(suggestsUpdate(error), "perhaps");
});
