// The service worker refuses a file that is not the build's, and both languages say why.

import assert from "node:assert/strict";
import { test } from "node:test";

import { fetched } from "../../sw/fetched.js";
import { built, courseOf } from "../support/deploy.js";
import { text } from "../support/messages.js";
import { empty, half, html, serve } from "../support/server.js";

const faults = [
  ["HTML in place of the wasm module", /audit\.[^/]*\.wasm$/, html, "html"],
  ["half of the wasm module", /audit\.[^/]*\.wasm$/, half, "cut-short"],
  ["an empty script", /\/worker\.[^/]*\.js$/, empty, "empty"],
  ["a page of another build", /recovery\.html$/,
    (answer) => ({ ...answer, body: Buffer.concat([answer.body, Buffer.from("<!-- other -->")]) }),
    "changed"],
];

for (const [name, pattern, spoil, code] of faults) {
  test(name, async (t) => {
    const site = await serve();
    t.after(site.close);
    site.spoil(pattern, spoil);
    const file = courseOf(built()).files.find(([path]) => pattern.test(path));
    await assert.rejects(fetched(file, site.url + file[0], t.signal, () => {}), ({ fault }) => {
      assert.equal(fault.code, code);
      for (const lang of ["th", "en"]) {
        assert.ok(text(lang, `save.error.${code}`, fault).includes(file[0]), lang);
      }
      return true;
    });
  });
}
