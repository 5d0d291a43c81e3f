// Which part of the page may import which. See "The page's parts" in site/docs/architecture.md.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { posix } from "node:path";
import { test } from "node:test";

const site = new URL("../../", import.meta.url);
const WIDGETS = ["playground", "incident", "showcase", "demo", "workshop", "quote"];
const COMMENT = /\/\*[^]*?\*\//g;

const sources = new Map(["ui/", "pages/", "embed/", "runtime/"]
  .flatMap((folder) =>
    readdirSync(new URL(folder, site), { recursive: true }).map((name) => folder + name))
  .filter((file) => /\.(m?js|ts)$/.test(file) && !file.includes("/examples/"))
  .map((file) => [file, readFileSync(new URL(file, site), "utf8")]));

const importsIn = (file, text) => [...text.matchAll(/(?:from |import[ (])"(\.[^"]+)"/g)]
  .map(([, path]) => posix.join(posix.dirname(file), path));

/** Returns each import, types included, that leads from some files to some others. */
const importsBetween = (from, to) => [...sources].filter(([file]) => from.test(file))
  .flatMap(([file, text]) => importsIn(file, text).filter((target) => to.test(target))
    .map((target) => `${file} → ${target}`));

test("no module imports itself, not even through import()", () => {
  const checked = new Set();
  const visit = (file, path) => {
    assert.ok(!path.includes(file), [...path, file].join(" → "));
    if (checked.has(file)) return;
    const code = sources.get(file)?.replace(COMMENT, "") ?? "";
    for (const target of importsIn(file, code)) visit(target, [...path, file]);
    checked.add(file);
  };
  for (const file of sources.keys()) visit(file, []);
  assert.ok(checked.has("ui/css/views.css"), "it follows imports");
});

for (const widget of WIDGETS) {
  test(`only the lists of views know the ${widget}`, () => {
    const outside = new RegExp(`^ui/(?!${widget}/|(cluster-)?views\\.js)`);
    // The embed code writes an incident's markup.
    assert.deepEqual(importsBetween(outside, new RegExp(`^ui/${widget}/(?!markup)`)), []);
    const itself = new RegExp(`^ui/${widget}/${widget}\\.js`);
    assert.deepEqual(importsBetween(/^ui\/(?!.*views\.js)/, itself), []);
  });
}

test("a session knows no DOM and no player", () => {
  const drawing = /^ui\/(base\/(dom|controls)\.js|player|stage|cluster|guide)/;
  assert.deepEqual(importsBetween(/^ui\/(session\/|(incident|workshop)\/session)/, drawing), []);
});

test("the player knows no session, lesson or cluster", () => {
  assert.deepEqual(importsBetween(/^ui\/player\//, /^ui\/(session|guide|source|cluster)\//), []);
});

test("the files panel knows no widget, session, player or page", () => {
  const others = new RegExp(`^pages/|^ui/(${WIDGETS.join("|")}|session|player)/`);
  assert.deepEqual(importsBetween(/^ui\/files\//, others), []);
  // That module has the types of the engine's calls.
  assert.deepEqual(importsBetween(/^ui\/files\//, /^embed\/(?!klog\.mjs)/), []);
});

test("saved work knows nothing else, and alone uses the store", () => {
  assert.deepEqual(importsBetween(/^ui\/saved\//, /^(?!ui\/saved\/|ui\/base\/checksum)/), []);
  assert.deepEqual(importsBetween(/^(?!ui\/saved\/)/, /^ui\/saved\/storage/), []);
});
