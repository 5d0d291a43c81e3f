// With --smallest, each measurement does the least that yields its rows. The figures then mean
// nothing: tests/browser/bench.spec.js only checks that the benchmark still fits the site.

export const isSmallest = process.argv.includes("--smallest");

/** @type {(full: number, smallest: number) => number} */
export const scaled = (full, smallest) => isSmallest ? smallest : full;

/** @type {<T>(items: T[]) => T[]} */
export const allOrFirst = (items) => isSmallest ? items.slice(0, 1) : items;
