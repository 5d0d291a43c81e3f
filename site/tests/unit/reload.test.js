// Which errors an update of the site would explain, so that a reload is offered.

import assert from "node:assert/strict";
import { test } from "node:test";

import { klogError } from "../../runtime/error.js";
import { translator } from "../../ui/base/i18n.js";
import { importFailed, reloading, suggestsUpdate, withCure } from "../../ui/base/reload.js";
import { host } from "../support/deploy.js";
import { text } from "../support/messages.js";

globalThis.origin = "https://lessons.example";
const VIEWS = "klog-views.9036bb2da7.js";

for (const [code, path, status, expected] of [
  ["http", "klog.lzma.dc0199b732.wasm", 404, true],
  ["http", `${VIEWS}?again=1`, 403, true],
  ["html", "assets/client.6102dcd5d9.js", undefined, true],
  ["integrity", VIEWS, undefined, false],
  ["network", `https://files.example/${VIEWS}`, undefined, true],
  ["network", VIEWS, undefined, false],
  ["network", `file:///${VIEWS}`, undefined, false],
  ["http", VIEWS, 503, false],
  ["policy", VIEWS, undefined, false],
  ["http", "tea.9036bb2da7.klog", 404, false],
  ["html", "tea.txt", undefined, false],
  ["http", "my-worker.js", 404, false],
]) {
  test(`${status ?? code} for ${path} ${expected ? "gets" : "does not get"} a reload`, () => {
    const url = new URL(path, globalThis.origin).href;
    assert.equal(suggestsUpdate(klogError(code, "", { url, status })), expected);
  });
}

test("a bundler's failed import gets one, and no other thrown value does", () => {
  const error = new TypeError("x");
  assert.deepEqual([error, null, "x"].map(suggestsUpdate), [false, false, false]);
  assert.throws(() => importFailed(error), error);
  assert.equal(suggestsUpdate(error), true);
});

test("an element offers a reload only if its server may have another version", async (t) => {
  const server = await host();
  t.after(server.close);
  const WASM = "klog.lzma.dc0199b732.wasm";
  server.deploy("/", new Map([["same.js", Buffer.from(`load("${VIEWS}", "${WASM}")`)],
    ["newer.js", Buffer.from('load("klog-views.0123456789.js")')]]));
  /** Returns the keys of the advice that the reader gets. */
  async function adviceFor(entryScript, file, status) {
    reloading.entryScript = `${server.origin}/${entryScript}`;
    const error = klogError("http", "", { url: `${server.origin}/${file}?again=1`, status });
    const [words] = [await withCure(translator("en"), error, "Missing.")].flat();
    return ["set-base", "serve-wasm", "try-reload"]
      .filter((key) => words.includes(text("en", `error.${key}`)));
  }
  assert.deepEqual(await adviceFor("same.js", VIEWS, 404), ["set-base"]);
  assert.deepEqual(await adviceFor("same.js", VIEWS, 403), ["set-base"]);
  assert.deepEqual(await adviceFor("same.js", WASM, 404), ["serve-wasm"]);
  assert.deepEqual(await adviceFor("same.js", WASM, 403), []);
  assert.deepEqual(await adviceFor("same.js", "tea.klog", 404), []);
  assert.deepEqual(await adviceFor("newer.js", VIEWS, 404), ["try-reload"]);
  assert.deepEqual(await adviceFor("gone.js", VIEWS, 404), ["try-reload"]);
  await server.goDown();
  assert.deepEqual(await adviceFor("same.js", VIEWS, 404), ["set-base", "try-reload"]);
});
