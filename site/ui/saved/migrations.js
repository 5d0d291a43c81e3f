// The work that earlier releases saved under another identity of the same lesson, and their links.

import { stampKey } from "./keys.js";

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

/**
 * Moves an element's work, except where the new identity has its own.
 * @type {(store: Store, from: Identity, to: Identity) => void}
 */
export function moveWork(store, from, to) {
  if (from.key === to.key && from.version === to.version) return;
  /** @type {Map<string, string | null>} */
  const entries = new Map();
  for (const key of [from.key, ...store.keys(`${from.key} `)]) {
    const target = to.key + key.slice(from.key.length).replace(from.version, to.version);
    const text = store.read(key);
    if (text === null || target !== key && store.read(target) !== null) continue;
    const moved = key === stampKey(from.key) ? text.replace(from.version, to.version) : text;
    entries.set(key, null).set(target, moved);
  }
  store.keepAll(entries);
}
