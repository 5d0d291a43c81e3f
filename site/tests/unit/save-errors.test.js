// The service worker keeps the build's pages however a host has rewritten them. It refuses any
// other file that is not the build's, and both languages say why.

import assert from "node:assert/strict";
import { test } from "node:test";

import { fetched } from "../../pages/sw/fetched.js";
import { built, courseOf, marked } from "../support/deploy.js";
import { text } from "../support/messages.js";
import { begunWith, edited, empty, half, html, serve } from "../support/server.js";

const PAGE = /en\/recovery\.html$/;
const sending = (body) => (answer) => ({ ...answer, body });

const faults = [
  ["HTML in place of the wasm module", /audit\.[^/]*\.wasm$/, html, "html"],
  ["half of the wasm module", /audit\.[^/]*\.wasm$/, half, "cut-short"],
  ["an empty script", /\/worker\.[^/]*\.js$/, empty, "empty"],
  ["a script with another line", /\/worker\.[^/]*\.js$/, begunWith("track();"), "changed"],
  ["a script with CRLF", /\/worker\.[^/]*\.js$/, edited(/\n/g, "\r\n"), "changed"],
  ["a minified style sheet", /\/page\.\w+\.css$/, edited(/\n/g, ""), "changed"],
  ["a page of another build", PAGE, sending(marked(built(), "Next").get("en/recovery.html")),
    "other-page"],
  ["another page of this build", PAGE, sending(built().get("en/index.html")), "other-page"],
  ["a login page", PAGE, html, "other-page"],
  ["half of a page", PAGE, half, "other-page"],
];

const rewrites = [
  ["a script before the end", edited("</body>", '<script src="/cdn/beacon.js"></script></body>')],
  ["a script in the head", edited("<head>", "<head><script>analytics()</script>")],
  ["no line ends or quotes", edited(/\n|"(?=[\w-]+">)|"(?=>)/g, "")],
  ["links without .html", edited(/\.html"/g, '"')],
  ["CRLF", edited(/\n/g, "\r\n")],
];

for (const [name, rewrite] of rewrites) {
  test(`a page with ${name} is kept as it came`, async (t) => {
    const site = await serve();
    t.after(site.close);
    site.spoil(PAGE, rewrite);
    const file = courseOf(built()).files.find(([path]) => PAGE.test(path));
    const kept = await fetched(file, site.url + file[0], t.signal, () => {});
    assert.equal(await kept.text(), `${rewrite({ body: built().get(file[0]) }).body}`);
  });
}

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
