// The development tools are pinned: nothing that is published later can keep `npm ci` from working.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

/** @param {string} name */
const read = (name) => JSON.parse(readFileSync(new URL(`../../${name}`, import.meta.url), "utf8"));

const ours = read("package.json");
const { packages } = read("package-lock.json");

// A range has a digit or is "*"; another word is a tag, such as latest. npm asks the registry where
// it points today, and refuses a lock file that has the version of yesterday.
test("a dependency on a tag is overridden by a version", () => {
  const open = [];
  for (const [path, { dependencies = {} }] of Object.entries(packages)) {
    const by = path.replace(/^.*node_modules\//, "");
    for (const [name, range] of Object.entries(dependencies)) {
      const tag = range !== "*" && !/\d/.test(range);
      if (!tag || /^\d/.test(ours.overrides[by]?.[name] ?? "")) continue;
      open.push(`${by}: ${name}@${range}`);
    }
  }
  assert.deepEqual(open, [], "name a version for each in package.json, under overrides");
});
