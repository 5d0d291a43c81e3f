// The service worker refuses a file that is not the build's, and both languages say why.

import assert from "node:assert/strict";
import { test } from "node:test";

import { english } from "../../js/words-offline-en.js";
import { thai } from "../../js/words-offline-th.js";
import { fetched } from "../../sw/fetched.js";
import { built, courseOf } from "../support/deploy.js";
import { empty, half, html, serve } from "../support/server.js";

const faults = [
  ["HTML in place of the program", /klog\.[^/]*\.wasm$/, html,
    /หน้า HTML มาแทน file assets\/klog/, /a page of HTML in place of the file assets\/klog/],
  ["half of the program", /klog\.[^/]*\.wasm$/, half, /มาไม่ครบ/,
    /is cut short: [\d,]+ of [\d,]+ bytes/],
  ["an empty script", /\/worker\.[^/]*\.js$/, empty, /ว่างเปล่า/, /worker\.\w+\.js is empty/],
  ["a page of another build", /recovery\.html$/,
    (answer) => ({ ...answer, body: Buffer.concat([answer.body, Buffer.from("<!-- other -->")]) }),
    /ไม่ใช่ของบทเรียนรุ่นนี้/, /is not of this version of the course/],
];

for (const [name, pattern, spoil, th, en] of faults) {
  test(name, async (t) => {
    const site = await serve();
    t.after(site.close);
    site.spoil(pattern, spoil);
    const file = courseOf(built()).files.find(([path]) => pattern.test(path));
    await assert.rejects(fetched(file, site.url + file[0], t.signal, () => {}), ({ fault }) => {
      assert.match(thai.fault(fault, false), th);
      assert.match(english.fault(fault, false), en);
      return true;
    });
  });
}
