// The build that this worker is of: its files, and the caches that builds are kept in.

import { cachePrefix, cachesOf } from "./names.js";
import { wantedParts } from "./parts.js";

/** @import { Course, File, Part, Saved, Scope } from "./scope.js" */

/** The worker's own global scope. */
export const self = /** @type {Scope} */ (/** @type {unknown} */ (globalThis));

/** The first line of sw.js. */
export const course = /** @type {Course} */ (__COURSE__);

/** @param {string} build */
export const cacheName = (build) => cachePrefix(self.registration) + build;

/**
 * The address under which a file is kept, and under which it is fetched.
 * @param {string} path
 */
export const addressOf = (path) => new URL(path, self.registration.scope).href;

/** Where a cache says that it is whole; no file of a site has such an address. */
export const wholeMark = () => addressOf("sw.js?whole");

/** The names of the caches of this copy of the site. */
export const ownCaches = () => cachesOf(self.registration);

/**
 * Reads one entry of a cache, if both exist. The cache is not opened: that would create it again
 * if a page or another worker has just deleted it.
 * @param {string} name
 * @param {string} url
 */
export const readCache = (name, url) => caches.match(url, { cacheName: name });

/** @param {File[]} files */
export const sizeOf = (files) => files.reduce((sum, [, size]) => sum + size, 0);

/** The files that every saved course has, and those of the parts that the reader wants. */
export async function wantedFiles() {
  const parts = await wantedParts(self.registration.scope);
  return course.files.filter(([, , , part]) => !part || !parts || parts.includes(part));
}

/**
 * Says what of the own build is saved.
 * @returns {Promise<Saved>}
 */
export async function saved() {
  const files = await wantedFiles();
  const name = cacheName(course.build);
  const kept = await Promise.all(files.map(([path]) => readCache(name, addressOf(path))));
  const isWhole = kept.every(Boolean);
  /** @type {Map<Part, number>} */
  const leftOut = new Map();
  for (const file of course.files) {
    const [, size, , part] = file;
    if (part && !files.includes(file)) leftOut.set(part, size + (leftOut.get(part) ?? 0));
  }
  return { build: course.build, files: files.length, bytes: sizeOf(files), isWhole,
    leftOut: [...leftOut] };
}
