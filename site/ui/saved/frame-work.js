// A reader's work in the lessons of embed.html, in the form that a progress file has.

import { parseElementKey } from "./course-work.js";
import { elementsPrefix } from "./keys.js";
import { parseProgress } from "./records.js";
import { browserStore } from "./storage.js";

/** @import { CourseWork } from "./course-work.js" */

/** Takes the place of the page's path in a file, so that any copy of embed.html can load it. */
const PAGE = "embed";

/** @param {string} key of `elements` */
export const isOfFrame = (key) => parseElementKey(key)?.page === PAGE;

/**
 * @param {string} path of embed.html
 * @returns {CourseWork}
 */
export function readFrameWork(path, store = browserStore) {
  const prefix = elementsPrefix(path);
  const elements = store.keys(`${prefix} `)
    .map((key) => [PAGE + key.slice(prefix.length), store.read(key) ?? ""])
    .filter(([key = ""]) => isOfFrame(key));
  return { progress: parseProgress(null), elements: Object.fromEntries(elements), preferences: {} };
}

/**
 * Stores all of the work on framed lessons or else none of it, and reports which it was.
 * @param {string} path
 * @param {CourseWork} work
 */
export function writeFrameWork(path, { elements }, store = browserStore) {
  const entries = Object.entries(elements).filter(([key]) => isOfFrame(key));
  return store.writeAll(new Map(
    entries.map(([key, text]) => [elementsPrefix(path) + key.slice(PAGE.length), text])));
}
