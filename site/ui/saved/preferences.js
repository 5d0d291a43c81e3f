// The reader's small choices, such as the speed. Losing one needs no warning.

import { preferenceKey } from "./keys.js";
import { browserStore } from "./storage.js";

/**
 * @param {string} name
 * @param {string} [root] the copy of the course that it belongs to
 */
export function preference(name, root) {
  const key = preferenceKey(name, root);
  return {
    get: () => browserStore.read(key),
    set: (/** @type {string} */ value) => void browserStore.write(key, value),
  };
}
