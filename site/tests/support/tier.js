// Reads TEST_TIER, the switch that adds slower tests to a run. See docs/contributing.md.

import { basename } from "node:path";
import { test } from "node:test";

/** Each includes those before it. scripts/check/testtier has the same list for the Go tests. */
const TIERS = ["fast", "ci", "full"];

export const tier = process.env.TEST_TIER || "fast";
if (!TIERS.includes(tier)) {
  throw new Error(`invalid TEST_TIER "${tier}": use one of ${TIERS.join(", ")}`);
}

/** `make test-all`. */
export const isFull = tier === "full";

/** A switch of the full tier that adds every variant of a check. `make browsers` sets it. */
export const isExhaustive = isFull && process.env.TEST_EXHAUSTIVE === "1";

/**
 * Declares a Node test of the CI tier: a sweep, or a test that takes over two seconds.
 * @param {string} name
 * @param {(t: import("node:test").TestContext) => void | Promise<void>} body
 */
export function ciTest(name, body) {
  const skip = tier === "fast" && "set TEST_TIER=ci to run this test";
  // Node reports this helper as the test's location, so the name has the real file.
  return test(`${name} (${basename(process.argv[1] ?? "")})`, { skip }, body);
}

/** Declares a Node test of the full tier. */
export const fullTest = isFull ? test : test.skip;

/**
 * The details of a browser test that is one of several variants, such as one for each language.
 * @param {boolean} isFirst true runs it in the CI tier; the full tier repeats it with the others
 */
export const ciIf = (isFirst) => ({ tag: isFirst ? "@ci" : [] });

/**
 * The same for a variant that even the full tier may leave out.
 * @param {boolean} isRepetition true leaves it to `make browsers`
 */
export const exhaustiveIf = (isRepetition) => ({ tag: isRepetition ? "@exhaustive" : [] });

/**
 * All of the course's items in the full tier, and otherwise every fifth.
 * @type {<T>(items: T[]) => T[]}
 */
export const sample = (items) => items.filter((_, i) => isFull || i % 5 === 0);
