// A cache of the picture's parts: a cell, a flag, an actor, a wire.
//
// A part is drawn from its arguments alone. While they stay equal it keeps its description, and
// render() skips it. Each part is one group, so a part that changes never shifts its neighbours.

import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */

/** @type {WeakMap<object, Map<string, { inputs: unknown[], value: any }>>} */
const caches = new WeakMap();

/**
 * Compares arrays and plain objects by content, and everything else by identity.
 * @type {(a: any, b: any) => boolean}
 */
function isEqual(a, b) {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((each, i) => isEqual(each, b[i]));
  }
  if (a?.constructor !== Object || b?.constructor !== Object) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isEqual(a[key], b[key]));
}

/**
 * Returns the value that was last made under a name if the inputs are equal, or else makes it.
 * @template T
 * @param {object} layout owns the cache, so a new story, size or font starts afresh
 * @param {string} name unique in the picture
 * @param {unknown[]} inputs never changed afterwards
 * @param {() => T} make
 * @returns {T}
 */
export function reuse(layout, name, inputs, make) {
  const cache = caches.get(layout) ?? new Map();
  caches.set(layout, cache);
  const old = cache.get(name);
  if (old && isEqual(old.inputs, inputs)) return old.value;
  const value = make();
  cache.set(name, { inputs, value });
  return value;
}

/**
 * Returns a group with what `draw` makes of the arguments.
 * @template {unknown[]} Args
 * @param {object} layout
 * @param {string} name
 * @param {(...args: Args) => Child} draw
 * @param {Args} args
 */
export const part = (layout, name, draw, ...args) =>
  reuse(layout, name, [draw, args], () => h("g", null, draw(...args)));
