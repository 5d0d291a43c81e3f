// Merges the work in a file into the work in this browser. Where the two differ, the browser's
// stays in use, and the file's is kept beside it. Merging the same file again changes nothing.

import { parseElementKey } from "./course-work.js";
import { othersKey, stampKey, versionKey } from "./keys.js";
import {
  addHelp, distinct, fixFields, formatOthers, isEqual, parseAttempt, parseHelp, parseOthers,
  selectionFields,
} from "./records.js";

/** @import { CourseWork } from "./course-work.js" */
/** @import { Prediction, ProgressRecord } from "./records.js" */

/** @typedef {CourseWork["elements"]} Entries */

/**
 * @param {CourseWork} ours
 * @param {CourseWork} theirs
 * @param {string} build of this copy of the course
 * @returns {CourseWork}
 */
export const mergeWork = (ours, theirs, build) => ({
  progress: mergeProgress(ours.progress, theirs.progress, build),
  elements: mergeElements(ours.elements, theirs.elements),
  preferences: { ...theirs.preferences, ...ours.preferences },
});

/**
 * A question that the reader has asked to be asked again has a negative choice.
 * @param {[string, number | Prediction]} entry
 */
const isAnswered = ([, answer]) => typeof answer !== "number" || answer >= 0;

/** @type {(ours: ProgressRecord, theirs: ProgressRecord, build: string) => ProgressRecord} */
function mergeProgress(ours, theirs, build) {
  const ourAnswers = Object.fromEntries(Object.entries(ours.answers).filter(isAnswered));
  const answers = { ...ours.answers, ...theirs.answers, ...ourAnswers };
  const guesses = { ...theirs.guesses, ...ours.guesses };
  const all = [...ours.otherAnswers, ...theirs.otherAnswers, ...Object.entries(theirs.answers),
    ...Object.entries(theirs.guesses)];
  const otherAnswers = all.filter(isAnswered)
    .filter(([id, answer]) => answer !== answers[id] && !isEqual(answer, guesses[id]));
  return {
    build,
    // A run with another build says nothing about this one.
    proved: distinct([ours, theirs].flatMap((side) => side.build === build ? side.proved : [])),
    solved: distinct([...ours.solved, ...theirs.solved]),
    guesses,
    answers,
    otherAnswers: distinct(otherAnswers),
  };
}

/**
 * The two sides may share a past, so a count is the greater one and not the sum.
 * @type {(ourText: string, theirText: string) => string}
 */
function mergeAttempt(ourText, theirText) {
  const [ours, theirs] = [parseAttempt(ourText), parseAttempt(theirText)];
  return JSON.stringify({
    ...selectionFields(ours.chosen.length > 0 ? ours.chosen : theirs.chosen,
      [...ours.otherChosen, theirs.chosen, ...theirs.otherChosen]),
    ...fixFields([ours.fix, ...ours.otherFixes, theirs.fix, ...theirs.otherFixes]),
    replays: Math.max(ours.replays, theirs.replays),
    hintsShown: Math.max(ours.hintsShown, theirs.hintsShown),
  });
}

/** @type {(entries: Entries, script: string) => string} "" if the script has no stamp */
const versionOf = (entries, script) => entries[stampKey(script)]?.split(" ")[0] ?? "";

/** @type {(ours: Entries, theirs: Entries) => Entries} */
export function mergeElements(ours, theirs) {
  const merged = { ...ours };

  /** @type {(key: string, texts: string[]) => void} */
  function addOthers(key, texts) {
    const list = formatOthers([...parseOthers(merged[key] ?? null), ...texts]);
    if (list) merged[key] = list;
  }

  /**
   * Returns our text that one of theirs competes with. A script for one version of a lesson may
   * stand under either of two keys.
   * @type {(key: string, element: string) => string | undefined}
   */
  function rivalOf(key, element) {
    if (key === versionKey(element, versionOf(ours, element))) return ours[element];
    return ours[key] ?? ours[versionKey(key, versionOf(theirs, key))];
  }

  for (const [key, text] of Object.entries(theirs)) {
    const { kind, element = "" } = parseElementKey(key) ?? {};
    const rival = rivalOf(key, element);
    const stamp = theirs[stampKey(key)];
    if (kind === "stamp" || rival === text) continue; // a stamp goes with its script
    if (kind === "others") addOthers(key, parseOthers(text));
    else if (rival === undefined) {
      merged[key] = text;
      if (stamp !== undefined) merged[stampKey(key)] = stamp;
    } else if (kind === "help") merged[key] = addHelp(rival, parseHelp(text));
    else if (kind === "attempt") merged[key] = mergeAttempt(rival, text);
    else addOthers(othersKey(kind === "guess" ? key : element), [text]);
  }
  return merged;
}
