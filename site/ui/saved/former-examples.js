// The work on an author's preset="NAME" from when that example had another script. The course's
// pages do not load this module.

import { adoptWork } from "./element-work.js";
import formerScripts from "./former-examples.json" with { type: "json" };
import { browserStore } from "./storage.js";

/** @import { Address } from "./address.js" */
/** @import { Lesson } from "./element-work.js" */

/**
 * The scripts that examples had up to format version 7, by name.
 * @type {Record<string, string[]>}
 */
const FORMER_SCRIPTS = formerScripts;

/**
 * Gives a lesson that plays an example the work that was saved on its former scripts.
 * @param {Address} address
 * @param {Lesson} lesson
 * @param {string} preset the element's attribute
 */
export function adoptExampleWork(address, lesson, preset, store = browserStore) {
  const example = __KLOG_CONTENT__.examples[preset];
  if (!example) return;
  for (const former of FORMER_SCRIPTS[preset] ?? []) {
    // The author's setup may come before the example, and guided steps after it.
    adoptWork(address, lesson, lesson.script.replace(example, () => former), store);
  }
}
