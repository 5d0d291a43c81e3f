// Any example is also a preset, so its script is part of the key of a reader's work on an author's
// page. scripts/check/compat/testdata has the scripts of each release.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { checksum } from "../../ui/base/checksum.js";
import { adoptExampleWork } from "../../ui/saved/former-examples.js";
import { linkedExample } from "../../ui/saved/migrations.js";
import { examples } from "../support/scenarios.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";

const scripts = Object.fromEntries(
  examples.map(({ file, script }) => [basename(file, ".klog"), script]));
globalThis.__KLOG_CONTENT__ = { examples: scripts };

const testdata = fileURLToPath(new URL("../../../scripts/check/compat/testdata/", import.meta.url));
const released = globSync("v*/{scenarios,kafka-mode}/*.txtar", { cwd: testdata })
  .map((file) => ({
    file,
    name: linkedExample(basename(file, ".txtar")),
    script: readFileSync(testdata + file, "utf8").split(/^-- .* --\n/m)[1],
  }))
  .filter(({ name }) => name in scripts);

const PLAIN = { goal: "", controls: ["send"], views: ["picture", "script"] };
const EXERCISE = { goal: "expect log-end=9 # Nine.\n", controls: [], views: ["script"] };

/** Returns a script, a guess and a hint, as format version 5 stored them. */
function storedWork(id, { script, goal, controls, views }) {
  const name = id || checksum(JSON.stringify({ script, goal, expected: null, controls, views }));
  const key = `kaen-log playground /page ${name}`;
  const version = checksum(script + goal);
  return {
    [key]: "send mine\n",
    [`${key} for`]: `${version} `,
    [`${key} guess a1`]: "2",
    [`${key} help ${version}`]: "1 false",
  };
}

/** Opens an author's element with a preset, and returns the work that it shows. */
function workShown(storage, id, preset, lesson) {
  const address = { path: "/page", id, route: "", isCourse: false };
  adoptExampleWork(address, lesson, preset, tabOn(storage));
  const work = workIn(storage, lesson, address);
  return [work.script.text, work.guess("a1"), work.help.hintsOpened];
}

test("the work on each released script of an example opens with its present script", () => {
  assert.ok(released.length > 100);
  for (const { file, name, script } of released) {
    const advice = `add the script of ${file} to site/ui/saved/former-examples.json`;
    for (const id of ["", "mine"]) {
      for (const [parts, setup, steps] of
        [[PLAIN, "", ""], [EXERCISE, "", 'send "ชา"\n'], [PLAIN, "config replicas=3\n", ""]]) {
        const storage = fakeStorage(storedWork(id, { ...parts, script: setup + script + steps }));
        const lesson = { ...parts, script: setup + scripts[name] + steps };
        assert.deepEqual(workShown(storage, id, name, lesson), ["send mine\n", 2, 1], advice);
      }
    }
  }
});

test("an element with a script of its own leaves the work on its preset alone", () => {
  const { script } = released.find(({ file }) => basename(file) === "lost-ack.txtar");
  const stored = storedWork("", { ...PLAIN, script });
  const storage = fakeStorage(stored);
  const shown = workShown(storage, "", "lost-ack", { ...PLAIN, script: "send tea\n" });
  assert.deepEqual(shown, [null, null, 0]);
  assert.deepEqual({ ...storage }, stored);
});
