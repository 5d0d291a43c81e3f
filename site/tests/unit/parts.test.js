// The loader of the parts of a page's script.

import assert from "node:assert/strict";
import { test } from "node:test";

import { partLoader } from "../../pages/parts.js";
import { translator } from "../../ui/base/i18n.js";
import "../support/messages.js";

const FILES = {
  lanes: { run: ({ exports }) => ({ n: exports[0].n + 1 }), messages: { en: { "x.y": "Lanes" } } },
  tools: { run: ({ exports }) => ({ n: exports[1].n * 10 }) },
};

function loaderWith(isDown = () => false) {
  const requests = [];
  const parts = [{ needs: [] }, { needs: [0], file: "lanes" }, { needs: [1, 0], file: "tools" }];
  const load = partLoader({ parts, exports: [{ n: 1 }] }, async (file, failures) => {
    requests.push(`${file} ${failures}`);
    if (isDown(file, failures)) throw new Error("down");
    return FILES[file];
  });
  return { load, requests };
}

test("a part downloads beside those that it needs, once, and runs after them", async () => {
  const { load, requests } = loaderWith();
  const tools = load(2);
  assert.deepEqual(requests, ["tools 0", "lanes 0"]);
  assert.deepEqual(await Promise.all([tools, load(1), load(2)]), [{ n: 20 }, { n: 2 }, { n: 20 }]);
  assert.equal(requests.length, 2);
  assert.equal(translator("en")("x.y"), "Lanes");
});

test("a part can be loaded after one that it needs has failed", async () => {
  const { load } = loaderWith((file, failures) => file === "lanes" && failures === 0);
  await assert.rejects(load(2), /down/);
  assert.deepEqual(await load(2), { n: 20 });
});
