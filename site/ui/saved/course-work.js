// All of a reader's work in one copy of the course, in a form that does not depend on its path.

import { elementsPrefix, preferenceKey, progressKey } from "./keys.js";
import { parseProgress } from "./records.js";
import { browserStore } from "./storage.js";

/** @import { ProgressRecord } from "./records.js" */

/**
 * @typedef {object} CourseWork
 * @property {ProgressRecord} progress
 * @property {Record<string, string>} elements the stored texts, by their keys without the prefix
 * @property {Record<string, string>} preferences
 */
/**
 * @typedef {"script" | "stamp" | "version" | "others" | "held" | "help" | "attempt" | "guess"} Kind
 */

/** @type {[Kind, RegExp][]} what follows "PAGE ELEMENT" in each kind of key (keys.js) */
const KINDS = [
  ["script", /^( kafka| steps)?$/],
  ["stamp", /^( kafka| steps)? for$/],
  ["version", /^ [\da-f]+$/],
  ["others", /^( guess [\da-f]+)? others$/],
  ["held", /^ held$/],
  ["help", /^ help [\da-f]+$/],
  ["attempt", /^ incident [\da-f]+$/],
  ["guess", /^ guess [\da-f]+$/],
];

/** @param {string} root */
const preferenceKeys = (root) => Object.entries({
  speed: preferenceKey("speed"),
  timeline: preferenceKey("timeline"),
  language: preferenceKey("language", root),
  tool: preferenceKey("tool", root),
});

/**
 * Takes a key of `elements` apart. It is null for one that no page of the course writes, such as
 * that of an author's page or of another copy in a subfolder.
 * @param {string} key
 */
export function parseElementKey(key) {
  const [, element, page, rest = ""] = /^(([\w-]+) [\w-]+)(.*)$/.exec(key) ?? [];
  const [kind] = KINDS.find(([, pattern]) => pattern.test(rest)) ?? [];
  return page && element && kind ? { page, element, kind } : null;
}

/**
 * Reads the work, including any that could not be stored.
 * @param {string} root the course's path on its origin
 * @returns {CourseWork}
 */
export function readCourseWork(root, store = browserStore) {
  const prefix = elementsPrefix(root);
  const elements = store.keys(prefix).map((key) => key.slice(prefix.length))
    .filter(parseElementKey).map((key) => [key, store.read(prefix + key)]);
  const preferences = preferenceKeys(root).map(([name, key]) => [name, store.read(key)])
    .filter(([, value]) => value !== null);
  return {
    progress: parseProgress(store.read(progressKey(root))),
    elements: Object.fromEntries(elements),
    preferences: Object.fromEntries(preferences),
  };
}

/**
 * Stores all of the work or else none of it, and reports which it was.
 * @param {string} root
 * @param {CourseWork} work
 */
export function writeCourseWork(root, { progress, elements, preferences }, store = browserStore) {
  /** @type {Map<string, string | null>} */
  const entries = new Map();
  for (const [key, text] of Object.entries(elements)) entries.set(elementsPrefix(root) + key, text);
  for (const [name, key] of preferenceKeys(root)) entries.set(key, preferences[name] ?? null);
  // Last, because other tabs would take its removal after a failure for "Clear progress".
  entries.set(progressKey(root), JSON.stringify(progress));
  return store.writeAll(entries);
}

/**
 * Returns the pages in whose elements a merge has changed something.
 * @type {(before: CourseWork, after: CourseWork) => string[]}
 */
export function changedPages(before, after) {
  const keys = Object.keys(after.elements)
    .filter((key) => after.elements[key] !== before.elements[key]);
  return [...new Set(keys.flatMap((key) => parseElementKey(key)?.page ?? []))];
}
