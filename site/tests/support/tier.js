// How much a test covers, as scripts/ci asks for it. See docs/testing.md.

/** `make browsers` and `scripts/ci -exhaustive`: every variant of a check. */
export const isExhaustive = process.env.BROWSER_TESTS === "all";

/** `make test-all`, or more. */
export const isFull = isExhaustive || process.env.TEST_TIER === "full";

/**
 * The details of a browser test that is one of several variants.
 * @param {boolean} isRepetition true leaves it to `make browsers`
 */
export const exhaustiveIf = (isRepetition) => ({ tag: isRepetition ? "@exhaustive" : [] });

/**
 * All of the course's items in the full tier, and otherwise every fifth.
 * @type {<T>(items: T[]) => T[]}
 */
export const sample = (items) => items.filter((_, i) => isFull || i % 5 === 0);
