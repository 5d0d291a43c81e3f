// A reader's work in the lessons of embed.html, in the form that a progress file has.

import { checksum } from "../base/checksum.js";
import { otherSpellings } from "./address.js";
import { parseElementKey } from "./course-work.js";
import { adoptedKey, elementKey, elementsPrefix } from "./keys.js";
import { mergeElements } from "./merge.js";
import { gatherElement } from "./migrations.js";
import { parseProgress } from "./records.js";
import { browserStore } from "./storage.js";

/** @import { CourseWork } from "./course-work.js" */
/** @import { Store } from "./storage.js" */

/** Takes the place of the page's path in a file, so that any copy of embed.html can load it. */
const PAGE = "embed";

/** @param {string} key of `elements` */
export const isOfFrame = (key) => parseElementKey(key)?.page === PAGE;

/**
 * Returns the element's id for the `id` in a frame's URL, which can be any text. A key in a file
 * cannot, and the prefix keeps it apart from the checksum of a frame without one.
 * @param {string} id
 */
export const frameElementId = (id) => `id-${/^[\w-]+$/.test(id) ? id : checksum(id)}`;

/**
 * A file must also have the lessons that the reader has not opened since format version 8.
 * @type {(store: Store, path: string) => void}
 */
function gatherFrames(store, path) {
  for (const spelling of otherSpellings(path)) {
    const prefix = elementKey(spelling, "");
    const names = store.keys(prefix).map((key) => key.slice(prefix.length).replace(/ .*/, ""));
    for (const name of new Set(names)) {
      if (isOfFrame(`${PAGE} ${name}`)) gatherElement(store, path, name);
    }
  }
}

/**
 * @param {string} path the `pagePath` of embed.html
 * @returns {CourseWork}
 */
export function readFrameWork(path, store = browserStore) {
  gatherFrames(store, path);
  const prefix = elementsPrefix(path);
  const elements = store.keys(`${prefix} `)
    .map((key) => [PAGE + key.slice(prefix.length), store.read(key) ?? ""])
    .filter(([key = ""]) => isOfFrame(key));
  return { progress: parseProgress(null), elements: Object.fromEntries(elements), preferences: {} };
}

/**
 * Merges a file's work on framed lessons. It stores all or none, and reports which it was.
 * @param {string} path
 * @param {CourseWork} work
 */
export function mergeFrameWork(path, work, store = browserStore) {
  const storedKey = (/** @type {string} */ key) => elementsPrefix(path) + key.slice(PAGE.length);
  const ours = readFrameWork(path, store).elements;
  /** @type {Map<string, string | null>} */
  const entries = new Map();
  for (const [key, text] of Object.entries(mergeElements(ours, work.elements))) {
    const { page, element = "" } = parseElementKey(key) ?? {};
    if (page !== PAGE || ours[key] === text) continue;
    entries.set(storedKey(key), text);
    // If the file's work was saved without an id, a frame with one may take it.
    entries.set(adoptedKey(storedKey(element)), null);
  }
  return store.writeAll(entries);
}
