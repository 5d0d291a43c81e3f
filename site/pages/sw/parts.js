// The optional parts of the course that a reader has asked for. Pages write the list and workers of
// every build read it. Without a list all parts are wanted: that is what earlier releases saved.

import { STANDING, cachePrefix } from "./names.js";

/** @import { Part } from "./scope.js" */

/** @param {string} scope */
const placeOf = (scope) =>
  ({ cacheName: cachePrefix({ scope }) + STANDING, url: new URL("parts", scope).href });

/**
 * @param {string} scope
 * @returns {Promise<Part[] | null>} null for all
 */
export async function wantedParts(scope) {
  const { cacheName, url } = placeOf(scope);
  return await (await caches.match(url, { cacheName }))?.json() ?? null;
}

/**
 * @param {string} scope
 * @param {Part[]} parts
 */
export async function wantParts(scope, parts) {
  const { cacheName, url } = placeOf(scope);
  await (await caches.open(cacheName)).put(url, new Response(JSON.stringify(parts)));
}
