// Whatever a host sends in place of the wasm module is explained in both languages.

import assert from "node:assert/strict";
import { test } from "node:test";

import { loadModule } from "../../runtime/loader.js";
import { runWordsFor } from "../../embed/words-run.js";
import { built } from "../support/deploy.js";
import { empty, half, html, missing, serve, typed } from "../support/server.js";

const [path, bytes] = [...built()].find(([name]) => /^assets\/klog\..*\.wasm$/.test(name));

const faults = [
  ["missing", missing, {
    th: /^ไม่มี file ของ engine \(klog\..*\.wasm\) บน server · HTTP 404 · .* กด Run อีกครั้ง$/,
    en: /^The engine's file klog\..*\.wasm is missing on the server \(HTTP 404\)\. .* press Run/,
  }],
  ["HTML", html, {
    th: /^server ส่งหน้า HTML มาแทน file ของ engine/,
    en: /^The server sends a page of HTML in place of the engine's file/,
  }],
  ["HTML with the right type", async (answer) => typed("application/wasm")(await html(answer)), {
    th: /^server ส่งหน้า HTML มาแทน file ของ engine/,
    en: /^The server sends a page of HTML in place of the engine's file/,
  }],
  ["half of it", half, {
    th: /^file ของ engine .* มาไม่ครบ · มาถึง [\d,]+ จาก [\d,]+ byte/,
    en: /^The engine's file .* is cut short: [\d,]+ of [\d,]+ bytes came/,
  }],
  ["empty", empty, {
    th: /^file ของ engine .* ว่างเปล่า/, en: /^The engine's file .* is empty/,
  }],
  ["something else", (answer) => ({ ...answer, body: Buffer.from("PK\u0003\u0004 an archive") }), {
    th: /^file ของ engine .* เสีย หรือเป็น file อื่น/,
    en: /^The engine's file .* is damaged or is something else/,
  }],
  ["damaged", (answer) => ({ ...answer, body: Buffer.from(answer.body).fill(0xff, 8, 4000) }), {
    th: /^file ของ engine .* เสีย หรือเป็น file อื่น/,
    en: /^The engine's file .* is damaged or is something else/,
  }],
];

for (const [name, fault, messages] of faults) {
  test(`the download is ${name}`, async (t) => {
    const site = await serve();
    t.after(site.close);
    site.spoil(/\.wasm$/, fault);
    const loading = loadModule({ url: site.url + path, size: bytes.length, module: null });
    await assert.rejects(loading, ({ code, detail, message }) => {
      for (const [lang, expected] of Object.entries(messages)) {
        assert.match(runWordsFor(lang).fault(code, detail, message, "Run"), expected);
      }
      return true;
    });
    assert.equal(site.requests.length, 1);
  });
}
