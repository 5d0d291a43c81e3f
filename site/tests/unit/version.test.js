// The product has one version, wherever it is named.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { dist } from "../support/dist.js";
import { manualPages, pages } from "../support/pages.js";

const { version } = JSON.parse(readFileSync(join(dist, "embed/package.json"), "utf8"));

test("klog version prints the package's version", async () => {
  const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")));
  const klog = await loadKlog({ worker: false });
  assert.equal((await klog.run("version")).text, `klog ${version}\n`);
});

test("the footer of each page has the package's version", () => {
  for (const { file, html } of [...pages, ...manualPages]) {
    assert.equal(/<footer class="colophon">\n<p>kaen-log (\S+)/.exec(html)?.[1], version, file);
  }
});

test("the manual and the examples install the package's tarball", () => {
  const examples = new URL("../../embed/examples/", import.meta.url);
  const sources = readdirSync(examples, { recursive: true })
    .filter((name) => /^[^/]+\/(package\.json|README\.md)$/.test(name))
    .map((name) => readFileSync(new URL(name, examples), "utf8"));
  const text = [...sources, ...manualPages.map(({ html }) => html)].join("\n");
  assert.deepEqual([...new Set(text.match(/kaen-log-[\d.]+\.tgz/g))], [`kaen-log-${version}.tgz`]);
});
