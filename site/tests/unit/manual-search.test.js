// The manual's search, in the index of the built site. The queries are model-written, and catch
// regressions: they do not measure how well the search answers new questions.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Search } from "../../js/search/rank.js";
import { searchIndex } from "../support/search.js";

const search = new Search(await searchIndex("manual"));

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

test("a flag, a setting or an attribute finds the table that defines it first", () => {
  for (const [name, place] of Object.entries({
    "--fail-on": "audit.html#flags",
    "max.connections": "serve.html#settings",
    "worker-url": "elements.html#shared-attributes",
  })) assert.equal(places(name)[0], place, name);
});

test("a question about Kafka itself finds the course's answer among the first three", () => {
  for (const [query, id] of Object.entries({
    "duplicate messages": "duplicates",
    "consumer lag keeps growing": "growing-lag",
    "message order": "order",
  })) assert.ok(places(query).slice(0, 3).includes(`../en/questions.html#${id}`), query);
});

test("a subject of both the manual and the course finds the manual first", () => {
  for (const query of ["retention", "transactions", "consumer groups"]) {
    assert.doesNotMatch(places(query)[0], /questions\.html/, query);
  }
});
