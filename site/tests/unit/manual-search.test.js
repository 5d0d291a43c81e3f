// The manual's search, in the index of the built site. The queries are model-written, and catch
// regressions: they do not measure how well the search answers new questions.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Search } from "../../pages/search/rank.js";
import { searchIndex } from "../support/search.js";

const index = await searchIndex("manual");
const search = new Search(index);

const places = (query) => search.find(query).found.map(({ entry }) => entry.href);

test("a task finds its section among the first three results", () => {
  for (const [query, place] of Object.entries({
    "windows support": "install.html#platforms",
    "embed demo html": "../en/authors.html#start",
    "theme": "../en/authors.html#style",
    "scenario file format": "scenario-reference.html#syntax",
    "supported clients": "serve.html#clients",
    "inject timeout disconnect": "serve.html#faults",
    "check config data loss": "audit.html",
    "repair corrupt log": "repair.html#repair-a-torn-segment",
    "self host base path": "hosting.html#build-the-site",
  })) assert.ok(places(query).slice(0, 3).includes(place), `${query}: ${places(query)}`);
});

test("each page is found by its title", () => {
  for (const { title, href } of index.entries.filter(({ kind }) => kind === "page")) {
    assert.ok(places(title).slice(0, 3).includes(href), title);
  }
});

test("a name with capitals inside is also found in lower case", () => {
  for (const name of ["PowerPoint", "WebAssembly", "CreateTopics"]) {
    assert.notDeepEqual(places(name), [], name);
    assert.deepEqual(places(name.toLowerCase()), places(name));
  }
});

test("a flag, a setting or an attribute finds the table that defines it first", () => {
  for (const [name, place] of Object.entries({
    "--fail-on": "audit.html#flags",
    "max.connections": "serve.html#settings",
    "worker-url": "elements.html#shared-attributes",
  })) assert.equal(places(name)[0], place, name);
});

test("what the course answers is among the first three results", () => {
  for (const [query, place] of Object.entries({
    "duplicate messages": "questions.html#duplicates",
    "consumer lag keeps growing": "questions.html#growing-lag",
    "high watermark": "glossary.html#term-high-watermark",
    "share link": "playground.html#sharing",
  })) assert.ok(places(query).slice(0, 3).includes(`../en/${place}`), query);
});

test("only a definition may precede the manual's own section on a subject", () => {
  for (const query of ["retention", "transactions", "consumer groups"]) {
    const first = places(query).find((place) => !place.includes("glossary.html"));
    assert.doesNotMatch(first, /^\.\./, query);
  }
});
