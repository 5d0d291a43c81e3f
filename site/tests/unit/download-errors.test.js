// Whatever a host sends in place of the wasm module is explained in both languages.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { loadModule } from "../../runtime/loader.js";
import { errorText } from "../../ui/base/error-text.js";
import { translator } from "../../ui/base/i18n.js";
import { built } from "../support/deploy.js";
import { pattern } from "../support/messages.js";
import { empty, half, html, missing, serve, typed } from "../support/server.js";
import { ciTest } from "../support/tier.js";

const [path, bytes] = [...built()].find(([name]) => /^assets\/klog\..*\.wasm$/.test(name));

const file = path.replace("assets/", "");
const body = (make) => (answer) => ({ ...answer, body: make(answer.body) });
const gzip = body((wasm) => gzipSync(wasm, { level: 1 }));

const faults = [
  ["missing", missing, "missing"],
  ["HTML", html, "blocked-html"],
  ["HTML with the right type", async (answer) => typed("application/wasm")(await html(answer)),
    "blocked-html"],
  ["half of it", half, "cut-short"],
  ["empty", empty, "empty"],
  ["something else", body(() => Buffer.from("PK\u0003\u0004 an archive")), "not-wasm"],
  ["gzipped without Content-Encoding", gzip, "not-wasm"],
  ["damaged", body((wasm) => Buffer.from(wasm).fill(0xff, 8, 4000)), "not-wasm"],
];

for (const [name, fault, key] of faults) {
  test(`the download is ${name}`, async (t) => {
    const site = await serve();
    t.after(site.close);
    site.spoil(/\.wasm$/, fault);
    const loading = loadModule({ url: site.url + path, size: bytes.length, module: null });
    await assert.rejects(loading, (error) => {
      for (const lang of ["th", "en"]) {
        assert.match(errorText(translator(lang), error), pattern(lang, `error.${key}`, { file }));
      }
      return true;
    });
    assert.equal(site.requests.length, 1);
  });
}

ciTest("a host may gzip the packed module, with Content-Encoding", async (t) => {
  const sha256 = createHash("sha256").update(bytes).digest("hex");
  const site = await serve();
  t.after(site.close);
  site.spoil(/\.wasm$/, (answer) => ({ ...gzip(answer), headers: { "content-encoding": "gzip" } }));
  const module = await loadModule({ url: site.url + path, size: bytes.length, sha256 });
  assert.ok(WebAssembly.Module.exports(module).some(({ name }) => name === "run"));
});
