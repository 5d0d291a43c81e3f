// Looks demos up in their table, which the build copies from engine/demo.

/** What <klog-demo> shows without a demo attribute. */
export const DEFAULT_DEMO = "produce";

/**
 * Finds a demo by its name or by one of its commands, such as "dedup" or "idem-demo".
 * @param {string} word in upper or lower case
 */
export function findDemo(word) {
  const wanted = word.toLowerCase();
  return __KLOG_DEMOS__.find(({ name, commands }) => name === wanted || commands.includes(wanted));
}

/** @param {string} name of a demo that exists */
export const specOf = (name) => /** @type {import("./internal.js").DemoSpec} */ (findDemo(name));
