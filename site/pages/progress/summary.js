// What a progress file says about each page of the course. It needs no DOM.

import { parseElementKey } from "../../ui/saved/course-work.js";
import { othersKey } from "../../ui/saved/keys.js";
import {
  distinct, parseAttempt, parseHelp, parseOthers,
} from "../../ui/saved/records.js";
import { isRightGuess } from "../lesson/predict.js";

/** @import { CourseWork } from "../../ui/saved/course-work.js" */
/** @import { Prediction } from "../../ui/saved/records.js" */
/** @import { SyllabusPage } from "../../ui/types.js" */

/** @typedef {ReturnType<typeof summaryOf>} PageSummary */

/**
 * A guess is a guided step's choice or a typed prediction. It comes before the explanation, so a
 * wrong one is no mistake. Any other answer is to a review question.
 * @param {[string, number | Prediction]} entry
 */
const isGuess = ([id, answer]) => typeof answer !== "number" || id.startsWith("guess#");

/** @param {[string, number | Prediction]} entry */
const isReviewAnswer = (entry) => !isGuess(entry);

/**
 * Returns how many of some answers belong to a page, and how many of those are right.
 * @type {(page: SyllabusPage, all: [string, number | Prediction][]) =>
 *   { count: number, right: number }}
 */
function scoreOf({ name, rightAnswers }, all) {
  const marks = all.flatMap(([id, answer]) => {
    if (typeof answer !== "number") return id.startsWith(`${name}#`) ? isRightGuess(answer) : [];
    return answer >= 0 && Object.hasOwn(rightAnswers, id) ? answer === rightAnswers[id] : [];
  });
  return { count: marks.length, right: marks.filter(Boolean).length };
}

/**
 * Writes a fix as the lines that it changes. A choice is stored as a list of those.
 * @param {string[]} fix
 */
const fixText = (fix) => fix.flatMap(parseOthers).filter(Boolean).join("\n");

/**
 * @param {SyllabusPage} page
 * @param {CourseWork} work
 */
function summaryOf(page, { progress, elements }) {
  const entries = Object.entries(elements).filter(([key]) => key.startsWith(`${page.name} `))
    .map(([key, text]) => ({ key, text, ...parseElementKey(key) }));
  const textsOf = (/** @type {string} */ kind) =>
    entries.filter((entry) => entry.kind === kind).map(({ text }) => text);
  const otherScripts = entries.filter(({ key, element = "" }) => key === othersKey(element))
    .flatMap(({ text }) => parseOthers(text));
  const help = textsOf("help").map(parseHelp);
  const attempts = textsOf("attempt").map(parseAttempt);
  const fixes = attempts.flatMap(({ fix, otherFixes }) => [fix, ...otherFixes]).map(fixText);
  const given = [...Object.entries(progress.answers), ...Object.entries(progress.guesses)];
  return {
    page,
    isSolved: progress.solved.includes(page.name),
    hasElementWork: entries.length > 0,
    answers: scoreOf(page, given.filter(isReviewAnswer)),
    guesses: scoreOf(page, given.filter(isGuess)),
    otherAnswers: scoreOf(page, progress.otherAnswers.filter(isReviewAnswer)),
    hints: help.reduce((most, { hintsOpened }) => Math.max(most, hintsOpened), 0),
    sawSolution: help.some(({ solutionShown }) => solutionShown),
    replays: attempts.reduce((sum, { replays }) => sum + replays, 0),
    texts: distinct([...["script", "held", "version"].flatMap(textsOf), ...otherScripts, ...fixes])
      .filter(Boolean),
  };
}

/**
 * @param {SyllabusPage[]} syllabus
 * @param {CourseWork} work
 */
export function summarize(syllabus, work) {
  const all = syllabus.map((page) => summaryOf(page, work));
  const solvedOf = (/** @type {SyllabusPage["kind"]} */ kind) => {
    const ofKind = all.filter(({ page }) => page.kind === kind);
    return { done: ofKind.filter(({ isSolved }) => isSolved).length, all: ofKind.length };
  };
  const totalOf = (/** @type {"count" | "right"} */ field) =>
    all.reduce((sum, { answers }) => sum + answers[field], 0);
  const unknown = new Set([...work.progress.solved,
    ...Object.keys(work.elements).map((key) => parseElementKey(key)?.page)]);
  for (const { name } of syllabus) unknown.delete(name);
  return {
    lessons: solvedOf("lesson"),
    levels: solvedOf("level"),
    incidents: solvedOf("incident"),
    answers: { count: totalOf("count"), right: totalOf("right") },
    pages: all.filter(({ isSolved, hasElementWork, answers, guesses }) =>
      isSolved || hasElementWork || answers.count + guesses.count > 0),
    unknownPages: unknown.size,
  };
}
