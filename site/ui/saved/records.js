// Reads what is stored under each kind of key. Anything may stand there, so a part that has the
// wrong shape is left out.

/** @typedef {{ guess: string, value: string }} Prediction a guess, and what the engine said */
/**
 * @typedef {object} ProgressRecord
 * @property {string} build the build whose engine reproduced the sections in `proved`
 * @property {string[]} proved "demo#section", each the same as the golden text, byte for byte
 * @property {string[]} solved the pages whose exercise or incident was solved, oldest first
 * @property {Record<string, Prediction>} guesses
 * @property {Record<string, number>} answers the choice that was checked last, from 0
 * @property {[id: string, answer: number | Prediction][]} otherAnswers those of a merged file that
 *   differed
 */
/**
 * The work on an incident. A choice is stored as its edit.
 * @typedef {object} AttemptRecord
 * @property {string[]} chosen
 * @property {string[][]} otherChosen what another tab or a merged file had selected
 * @property {string[]} fix the choices that solved it last
 * @property {string[][]} otherFixes those that solved it before, or elsewhere
 * @property {number} replays
 * @property {number} hintsShown
 */
/** @typedef {{ hintsOpened: number, solutionShown: boolean }} HelpRecord */

/** @type {(text: string | null) => unknown} */
export function parseJSON(text) {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}

/** @type {(value: unknown) => Record<string, unknown>} */
export const asObject = (value) => typeof value === "object" ? { ...value } : {};
/** @type {(value: unknown) => any[]} */
const asList = (value) => Array.isArray(value) ? value : [];
/** @type {(value: unknown) => string[]} */
const asTexts = (value) => asList(value).filter((each) => typeof each === "string");
/** @type {(value: unknown) => number} */
const asCount = (value) => Number.isInteger(value) ? Math.max(0, Number(value)) : 0;

/** @type {(value: unknown, isValid: (field: unknown) => boolean) => Record<string, any>} */
const validFields = (value, isValid) =>
  Object.fromEntries(Object.entries(asObject(value)).filter(([, field]) => isValid(field)));

/** @param {any} answer */
const isPrediction = (answer) =>
  typeof answer?.guess === "string" && typeof answer.value === "string";

/** @param {unknown} pair */
function isOtherAnswer(pair) {
  const [id, answer] = asList(pair);
  return typeof id === "string" && (Number.isInteger(answer) || isPrediction(answer));
}

/** @type {(a: unknown, b: unknown) => boolean} */
export const isEqual = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @type {<T>(values: T[]) => T[]} */
export const distinct = (values) =>
  [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];

/** @type {(text: string | null) => ProgressRecord} */
export function parseProgress(text) {
  const { build, proved, solved, guesses, answers, otherAnswers } = asObject(parseJSON(text));
  return {
    build: typeof build === "string" ? build : "",
    proved: asTexts(proved),
    solved: asTexts(solved),
    guesses: validFields(guesses, isPrediction),
    answers: validFields(answers, Number.isInteger),
    otherAnswers: asList(otherAnswers).filter(isOtherAnswer),
  };
}

/** @type {(text: string | null) => AttemptRecord} */
export function parseAttempt(text) {
  const { chosen, otherChosen, fix, otherFixes, replays, hintsShown } = asObject(parseJSON(text));
  return {
    chosen: asTexts(chosen),
    otherChosen: asList(otherChosen).map(asTexts),
    fix: asTexts(fix),
    otherFixes: asList(otherFixes).map(asTexts),
    replays: asCount(replays),
    hintsShown: asCount(hintsShown),
  };
}

/**
 * Returns the fields of an attempt that has some fixes. The first is the one that opens.
 * @param {string[][]} fixes
 */
export function fixFields(fixes) {
  const [fix = [], ...otherFixes] = distinct(fixes.filter(({ length }) => length > 0));
  return { fix, otherFixes };
}

/**
 * Returns the fields of an attempt with one selection in use, and some others beside it.
 * @param {string[]} chosen
 * @param {string[][]} others
 */
export function selectionFields(chosen, others) {
  const differing = others.filter((other) => other.length > 0 && !isEqual(other, chosen));
  return { chosen, otherChosen: distinct(differing) };
}

/** @type {(text: string | null) => HelpRecord} */
export function parseHelp(text) {
  const [hints, solution] = text?.split(" ") ?? [];
  return { hintsOpened: asCount(Number(hints)), solutionShown: solution === "true" };
}

/**
 * Adds to the stored help. What has been opened stays opened.
 * @type {(text: string | null, more: HelpRecord) => string}
 */
export function addHelp(text, more) {
  const { hintsOpened, solutionShown } = parseHelp(text);
  return `${Math.max(hintsOpened, more.hintsOpened)} ${solutionShown || more.solutionShown}`;
}

/** @param {string | null} text */
export const parseOthers = (text) => asTexts(parseJSON(text));

/** @param {string[]} others */
export const formatOthers = (others) => others.length > 0 ? JSON.stringify(distinct(others)) : null;
