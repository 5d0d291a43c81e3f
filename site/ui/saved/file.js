// The progress file. site/docs/json.md describes its format.

import { checksum } from "../base/checksum.js";
import { parseElementKey } from "./course-work.js";
import { plainName } from "./learner.js";
import { asObject, isEqual, parseJSON, parseProgress } from "./records.js";

/** @import { CourseWork } from "./course-work.js" */

/** @typedef {{ work: CourseWork, savedAt: Date, learner?: string }} ProgressFile */
/** @typedef {"foreign" | "damaged" | "newer" | "oversized" | "unreadable"} Problem */

const FORMAT = "kaen-log progress";
const VERSION = 1;
/** More than a browser's local storage holds, even in Thai. */
export const MAX_FILE_MB = 20;

/**
 * The name is no part of the work, so a merge never takes it, and release 1.0.0 ignores it.
 * @param {ProgressFile} file
 */
export function formatFile({ work, savedAt, learner = "" }) {
  const sum = checksum(JSON.stringify(work));
  const file = { format: FORMAT, version: VERSION, learner: plainName(learner) || undefined,
    savedAt, checksum: sum, work };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** @type {(value: unknown) => value is Record<string, string>} */
function isTextByName(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value)
    && Object.values(value).every((text) => typeof text === "string");
}

/** @type {(work: unknown, sum: unknown) => work is CourseWork} */
function isIntact(work, sum) {
  const { progress, elements, preferences } = asObject(work);
  try {
    return isTextByName(elements) && Object.keys(elements).every(parseElementKey)
      && isTextByName(preferences) && isEqual(progress, parseProgress(JSON.stringify(progress)))
      && sum === checksum(JSON.stringify(work));
  } catch {
    return false; // it is nested too deeply to be written out
  }
}

/**
 * @param {Blob} blob
 * @returns {Promise<ProgressFile | { problem: Problem }>}
 */
export async function readFile(blob) {
  if (blob.size > MAX_FILE_MB * 1e6) return { problem: "oversized" };
  const text = await blob.text().catch(() => null);
  if (text === null) return { problem: "unreadable" };
  const json = parseJSON(text);
  if (json === null && text.includes(`"${FORMAT}"`)) return { problem: "damaged" };
  const { format, version, learner, savedAt: time, checksum: sum, work } = asObject(json);
  if (format !== FORMAT) return { problem: "foreign" };
  if (typeof version === "number" && version > VERSION) return { problem: "newer" };
  const savedAt = new Date(typeof time === "string" ? time : NaN);
  const hasHeader = version === VERSION && !Number.isNaN(savedAt.getTime());
  if (!hasHeader || !isIntact(work, sum)) return { problem: "damaged" };
  return { work, savedAt, learner: typeof learner === "string" ? plainName(learner) : "" };
}
