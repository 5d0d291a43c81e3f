// Which message explains each error of the engine.

import assert from "node:assert/strict";
import { test } from "node:test";

import { klogError, serializeError } from "../../runtime/error.js";
import { errorText, mainThreadNotice } from "../../ui/base/error-text.js";
import { translator } from "../../ui/base/i18n.js";
import { text } from "../support/messages.js";

const url = "https://lessons.example/assets/klog.wasm?again=1#a/b";
const file = "klog.wasm";
const directive = "script-src";

/** [code, detail, message key, the message's other values] */
const rows = [
  ["http", { url, status: 404 }, "missing"],
  ["http", { url, status: 503 }, "http"],
  ["http", { url, status: 403 }, "blocked"],
  ["http", { url, status: 451 }, "blocked"],
  ["http", { url: "https://lessons.example/tea.klog", status: 403 }, "http", { file: "tea.klog" }],
  ["html", { url }, "blocked-html"],
  ["html", { url: "https://lessons.example/tea.klog" }, "html", { file: "tea.klog" }],
  ["network", { url }, "network"],
  ["network", { url, opaque: true }, "sandbox"],
  ["network", { url: "file:///course/klog.wasm", opaque: true }, "disk"],
  ["network", { url: "file:///course/tea.klog" }, "disk-fetch", { file: "tea.klog" }],
  ["integrity", { url }, "integrity"],
  ["not-wasm", { url, lfs: true }, "lfs"],
  ["old-browser", {}, "old-browser"],
  ["stalled", { url, limitMs: 1500 }, "stalled", { seconds: 1.5 }],
  ["timeout", { limitMs: 30_000 }, "timeout", { seconds: 30 }],
  ["policy", { url, directive, missing: "'self'" }, "policy"],
  ["policy", { url, directive, missing: "'wasm-unsafe-eval'" }, "wasm-policy"],
  ["worker-forbidden", { directive: "worker-src", missing: "blob:" }, "worker-policy"],
  ["worker-forbidden", {}, "worker-forbidden"],
  ["worker-failed", { url, type: "text/plain" }, "worker-type"],
  ["worker-failed", { url }, "worker-failed"],
  ["usage", {}, "usage"],
  ["a-new-code", {}, "failed"],
];

for (const [code, detail, key, values] of rows) {
  test(`${code} is explained by error.${key}`, () => {
    for (const lang of ["th", "en"]) {
      assert.equal(errorText(translator(lang), klogError(code, "cause", detail)),
        text(lang, `error.${key}`, { ...detail, file, message: "cause",
          advice: text(lang, "error.blocked-advice"), ...values }));
    }
  });
}

const t = translator("en");

test("refused memory is a sentence, however the browser or Go has put it", () => {
  for (const [code, message] of [
    ["ended", "RangeError: WebAssembly.instantiate(): Out of memory: Cannot allocate Wasm memory"],
    ["ended", "the wasm module terminated: fatal error: out of memory"],
    ["ended", "RangeError: Out of memory"],
    ["not-wasm", `${url} does not compile: Array buffer allocation failed`],
  ]) {
    assert.equal(errorText(t, klogError(code, message, { url })), text("en", "error.memory"));
  }
  assert.equal(errorText(t, klogError("usage", "unknown demo out of memory")),
    "unknown demo out of memory.");
});

test("each language names the likely causes that a host has", () => {
  for (const lang of ["th", "en"]) {
    const explain = (code) => errorText(translator(lang), klogError(code, "", { url }));
    assert.match(explain("network"), /CORS.*Access-Control-Allow-Origin/);
    assert.match(explain("integrity"), /minif.*Git.*line end/);
  }
});

test("any other thrown value is quoted", () => {
  for (const [thrown, message] of [[new TypeError("x"), "TypeError: x"], [null, "null"]]) {
    assert.equal(errorText(t, thrown), text("en", "error.failed", { message }));
  }
});

const forbidden = serializeError(klogError("worker-forbidden", ""));
const notFound = serializeError(klogError("http", "", { url, status: 404 }));

test("there is no main-thread notice with a worker, or if none was wanted", () => {
  const engines = [null, { rung: "blob", reasons: [notFound] }, { rung: "main", reasons: [] }];
  assert.deepEqual(engines.map((engine) => mainThreadNotice(t, engine)), ["", "", ""]);
});

test("the main-thread notice prefers a failed file to a forbidden worker", () => {
  const cases = [[[forbidden, notFound], "missing"], [[forbidden], "worker-forbidden"]];
  for (const [reasons, key] of cases) {
    assert.equal(mainThreadNotice(t, { rung: "main", reasons }),
      text("en", "error.main-thread", { reason: text("en", `error.${key}`, { file }) }));
  }
});
