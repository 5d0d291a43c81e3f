// The scripts and the message catalogue agree. A missing key would silently render as "".

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { catalogue } from "../support/messages.js";

const site = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, site), "utf8");
const sources = (folders, pattern) => folders.flatMap((folder) =>
  readdirSync(new URL(folder, site), { recursive: true }).map((name) => folder + name))
  .filter((path) => pattern.test(path) && !path.includes("/examples/")).map(read).join("\n");
const captures = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);

// The generator checks that both languages have the same keys.
const keys = Object.keys(catalogue("en"));
const groups = new Set(keys.map((key) => key.split(".")[0]));
const scripts = sources(["ui/", "pages/", "embed/"], /\.m?js$/);
const templates = sources(["pages/templates/"], /\.html$/);

/** Strings like "play.send", also outside t(): keys are chosen in conditions and kept in tables. */
const literals = [
  ...captures(scripts, /\bt\(\s*"([^"]+)"/g),
  ...captures(scripts, /(?<!(?:all|find|querySelector|closest)\()"([a-z-]+\.[\w.-]+)"/g)
    .filter((key) => groups.has(key.split(".")[0]) && !/\.(html|m?js|txt)$/.test(key)),
  ...captures(templates, /\bT "([^"]+)"/g),
];
/** The fixed starts of built keys, like `play.field.${name}`. */
const prefixes = [
  ...captures(scripts, /\bt\(\s*`([^`$]+)\$\{/g),
  ...captures(scripts, /`(stage\.[\w.-]+)\$\{/g), // the stage passes keys to helpers
  ...captures(templates, /\bT \(print "([^"]+)"/g),
];
/** The fixed ends of keys that start with a variable, like `${name}.run`. */
const suffixes = captures(scripts, /\bt\(\s*`\$\{\w+\}([^`$]+)`/g);

test("every literal key is in the catalogue", () => {
  assert.ok(literals.includes("run.run") && literals.includes("quiz.choose"));
  assert.deepEqual(literals.filter((key) => !keys.includes(key)), []);
});

test("every built key can match the catalogue", () => {
  assert.deepEqual(prefixes.filter((start) => !keys.some((key) => key.startsWith(start))), []);
  assert.deepEqual(suffixes.filter((end) => !keys.some((key) => key.endsWith(end))), []);
});

test("every key outside page. and picture. is used", () => {
  const isUsed = (key) => literals.includes(key) || prefixes.some((start) => key.startsWith(start))
    || suffixes.some((end) => key.endsWith(end));
  assert.deepEqual(keys.filter((key) => !/^(page|picture)\./.test(key) && !isUsed(key)), []);
});
