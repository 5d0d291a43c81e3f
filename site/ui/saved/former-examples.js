// The work on an author's preset="NAME" from when that example had another script. The course's
// pages do not load this module.

import { adoptWork } from "./element-work.js";
import { browserStore } from "./storage.js";

/** @import { Address, Lesson } from "./element-work.js" */

/**
 * The scripts that examples had up to format version 7: a name, and the two checksums of a Head.
 * @type {[name: string, text: string, json: string][]}
 */
const FORMER_EXAMPLES = [
  ["acknowledged-but-lost", "60df60ca", "2af77568"],
  ["acks", "325d255b", "58084b29"],
  ["batch-crc", "4843b02f", "5a391145"],
  ["below-high-watermark", "1ec16675", "c136bc31"],
  ["between-markers", "3a4c7807", "b1f96a49"],
  ["billed-once", "57a716bb", "8da6d063"],
  ["billed-twice", "d373ae3e", "ed7b21ec"],
  ["cluster-power-cut", "e7ef4298", "be69c97c"],
  ["commit-ahead", "5cf44475", "df51d1c7"],
  ["commit-first", "f3cf1e1b", "e245d455"],
  ["commit-last", "bb2c7e05", "c0b18a55"],
  ["fencing", "11c173b7", "a42ee225"],
  ["flipped-bit", "78969d84", "12a2b24c"],
  ["kip-101-loss", "cde919aa", "3d8bbada"],
  ["last-value", "d0f73ea1", "20c44d79"],
  ["late-commit-v1", "879d1d8b", "ea53b6f"],
  ["late-commit-v2", "c50aaa93", "e9d39a87"],
  ["leader-failure", "26625c62", "687808cc"],
  ["long-poll", "27932f2b", "7167f5cb"],
  ["lost-ack", "9d7dd427", "c41d9957"],
  ["lost-ack-plain", "3ed676a1", "607d9c23"],
  ["lost-request", "ab65345c", "d03e8850"],
  ["min-bytes", "704121af", "5166f08d"],
  ["missed-tombstone", "3a53680a", "45bbbaa2"],
  ["offsets-log", "36a30717", "4930314d"],
  ["open-transaction", "972bb8e4", "1ba6792e"],
  ["order-and-bill", "74b83d1d", "1863d4eb"],
  ["out-of-range", "fbb214d7", "af4caf55"],
  ["oversized-batch", "13ce0148", "10df271a"],
  ["record-batch", "4ebd31a0", "23f80d50"],
  ["restart-narrows-window", "4c4a7287", "947d1331"],
  ["restart-narrows-window", "a8a62c40", "7d1a020a"],
  ["retention-limits", "6cec4229", "fb2dfb85"],
  ["rolling", "4b62c818", "6db0100e"],
  ["sequence-gap", "dd6c999c", "3b89f90e"],
  ["sms-twice", "23ad24bd", "e43ac829"],
  ["snapshots", "72be52c7", "30ff201"],
  ["sparse-index", "43b0f6a3", "10452b7d"],
  ["stalled-follower", "9faab4f1", "eebbd1f3"],
  ["swap-crash", "f6bb7e8", "8d3fbd4"],
  ["two-groups", "e6b7543e", "ee8cf9e2"],
  ["window-overflow", "7f128338", "c47f8486"],
];

/**
 * Gives a lesson that begins with an example the work that was saved on its former scripts.
 * @param {Address} address
 * @param {Lesson} lesson
 * @param {string} preset the element's attribute
 */
export function adoptExampleWork(address, lesson, preset, store = browserStore) {
  const example = __KLOG_CONTENT__.examples[preset];
  if (!example || !lesson.script.startsWith(example)) return;
  const steps = lesson.script.slice(example.length);
  for (const [name, text, json] of FORMER_EXAMPLES) {
    if (name === preset) adoptWork(address, lesson, { head: { text, json }, script: steps }, store);
  }
}
