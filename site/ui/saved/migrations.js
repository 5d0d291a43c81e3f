// The work that earlier releases saved under another identity of the same lesson, and their links.

import { otherSpellings } from "./address.js";
import { parseElementKey } from "./course-work.js";
import { adoptedKey, elementKey, placeKey, stampKey } from "./keys.js";
import { mergeElements } from "./merge.js";

/** @import { Store } from "./storage.js" */

/** @typedef {{ key: string, version: string }} Identity */

/** Up to format version 7, step mode had no snapshots unless a script turned them on. */
export const SNAPSHOTS_OFF = "config snapshots=off\n";

/** The presets that have gained that line: the two exercises on the dedup window, and a story. */
const EXERCISES = ["app", "till"].map((name) =>
  `${SNAPSHOTS_OFF}producer ${name} --idempotent\nsend tea --drop ack\n`);
const STORY = {
  now: `To keep all five, change snapshots=off to on.\n${SNAPSHOTS_OFF}`,
  before: "To keep all five, try config snapshots=on as the first line.\n",
};

/**
 * Returns a lesson's script as it was in format version 7.
 * @param {string} script
 */
export function formerScript(script) {
  if (EXERCISES.includes(script)) return script.replace(SNAPSHOTS_OFF, "");
  return script.replace(STORY.now, STORY.before);
}

/**
 * Returns the example that a link names. Format versions 4 to 7 called 40 of them "shop-NAME".
 * @param {string} name
 */
export const linkedExample = (name) => name.replace(/^shop-/, "");

/** Stands for an element's key while its work is merged, because an author's id can be any text. */
const STAND_IN = "page element";

/**
 * Returns an element's work, as a progress file would have it under STAND_IN.
 * @type {(store: Store, element: string) => Record<string, string>}
 */
function readWork(store, element) {
  /** @type {Record<string, string>} */
  const work = {};
  for (const key of [element, ...store.keys(`${element} `)]) {
    const name = STAND_IN + key.slice(element.length);
    const text = store.read(key);
    if (text !== null && parseElementKey(name)) work[name] = text;
  }
  return work;
}

/**
 * Moves an element's work to another key, and reports whether there was any. Where both have a
 * script, the one that moves joins the other scripts.
 * @type {(store: Store, from: string, to: string) => boolean}
 */
function moveToKey(store, from, to) {
  const moving = from === to ? {} : readWork(store, from);
  if (Object.keys(moving).length === 0) return false;
  const merged = mergeElements(readWork(store, to), moving);
  /** @type {Map<string, string | null>} the removals first, so that a full storage has room */
  const entries = new Map();
  for (const key of Object.keys(moving)) entries.set(from + key.slice(STAND_IN.length), null);
  for (const [key, text] of Object.entries(merged)) {
    entries.set(to + key.slice(STAND_IN.length), text);
  }
  store.keepAll(entries);
  return true;
}

/**
 * Gives the work on one version of a lesson to another, except where that has its own.
 * @type {(store: Store, element: string, from: string, to: string) => void}
 */
function moveToVersion(store, element, from, to) {
  if (from === to) return;
  /** @type {Map<string, string | null>} */
  const entries = new Map();
  for (const key of store.keys(`${element} `)) {
    const target = element + key.slice(element.length).replace(from, to);
    const text = store.read(key) ?? "";
    if (key === stampKey(element)) entries.set(key, text.replace(from, to));
    else if (store.read(target) === null) entries.set(key, null).set(target, text);
  }
  store.keepAll(entries);
}

/**
 * Moves the work on a lesson to another identity of that lesson.
 * @type {(store: Store, from: Identity, to: Identity) => void}
 */
export function moveWork(store, from, to) {
  moveToKey(store, from.key, to.key);
  moveToVersion(store, to.key, from.version, to.version);
}

/**
 * Moves the work that was saved without an id to an element that has one. That happens only once,
 * because a frame without an id may still be using the same lesson.
 * @type {(store: Store, unnamed: string, named: string) => void}
 */
export function adoptUnnamed(store, unnamed, named) {
  if (store.read(adoptedKey(unnamed)) !== null) return;
  const hasMoved = moveToKey(store, unnamed, named);
  if (hasMoved) store.write(adoptedKey(unnamed), "true");
}

/**
 * Brings an element's work together from the other spellings of its page's path.
 * @type {(store: Store, path: string, name: string) => void}
 */
export function gatherElement(store, path, name) {
  for (const spelling of otherSpellings(path)) {
    moveToKey(store, elementKey(spelling, name), elementKey(path, name));
  }
}

/**
 * Does the same for the last script that was saved at a place, whose lesson may have changed.
 * @type {(store: Store, path: string, place: string) => void}
 */
export function gatherPlace(store, path, place) {
  for (const spelling of otherSpellings(path)) {
    const element = store.read(placeKey(spelling, place));
    if (element === null) continue;
    const name = element.slice(elementKey(spelling, "").length);
    gatherElement(store, path, name);
    const latest = store.read(placeKey(path, place)) ?? elementKey(path, name);
    store.keepAll(new Map([[placeKey(spelling, place), null], [placeKey(path, place), latest]]));
  }
}
