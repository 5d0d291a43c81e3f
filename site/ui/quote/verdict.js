// Judges a quote against a run, and says the verdict in words.

import { klogError } from "../../runtime/error.js";
import { matchQuote } from "./match.js";
import { isReached, matchPart, remarksOn, runOf } from "./scenario.js";
import { scriptOf } from "./transcript.js";

/** @import { QuotedScenario } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */
/** @import { Run } from "./command.js" */
/** @import { Match, Mismatch, Range } from "./match.js" */
/** @import { Piece } from "./pieces.js" */
/** @import { ScenarioPart } from "./transcript.js" */

/**
 * @typedef {object} Verdict
 * @property {"same" | "differs" | "own"} state
 * @property {string} headline
 * @property {string} detail follows the headline
 * @property {Run} run
 * @property {Range[]} ranges the lines of the run that the quote is about
 * @property {Mismatch | null} mismatch the first, if the state is "differs"
 */

/**
 * Judges a quote against a run of its own command.
 * @param {Translate} t
 * @param {Piece[]} pieces
 * @param {Run} run
 * @returns {Verdict}
 */
export function judge(t, pieces, run) {
  const match = matchQuote(pieces, run.lines);
  const { ranges } = match;
  const quoted = pieces.flatMap((piece) => piece.lines);
  const lines = linesText(t, quoted.length);
  const bytes = new TextEncoder().encode(`${quoted.join("\n")}\n`).length;
  const omitted = (ranges.at(-1)?.end ?? 0) - (ranges[0]?.start ?? 0) - quoted.length;
  return verdictOf(t, match, run,
    t(pieces.length > 1 ? "quote.same.gaps" : "quote.same.size", { lines, bytes, omitted }));
}

/**
 * Judges a quote against a run of its scenario.
 *
 * Errors: a KlogError if one of its commands has failed, or if the run has ended before it.
 * @type {(t: Translate, part: ScenarioPart, played: QuotedScenario) => Verdict}
 */
export function judgePart(t, part, played) {
  const [error] = remarksOn(part, played.errors);
  if (error) {
    const { entry, command, message } = error;
    throw klogError("usage", entry ? t("quote.error.line", { line: entry.start + 1, message })
      : t("quote.error.setup-line", { command, message }));
  }
  if (!isReached(part, played)) throw klogError("usage", t("quote.error.other-quote"));

  const run = runOf(played, scriptOf(part), part.earlier.length + part.setup.length);
  const match = matchPart(part, played);
  const quoted = match.ranges.reduce((sum, { start, end }) => sum + end - start, 0);
  const omitted = run.lines.filter((line) => line !== "").length - quoted;
  const lines = linesText(t, quoted);
  return verdictOf(t, match, run, omitted > 0 ? t("quote.same.gaps", { lines, omitted }) : lines);
}

/** @type {(t: Translate, n: number) => string} */
const linesText = (t, n) => t(n === 1 ? "quote.line" : "quote.lines", { n });

/**
 * @param {Translate} t
 * @param {Match} match
 * @param {Run} run
 * @param {string} extent says how much is quoted
 * @returns {Verdict}
 */
function verdictOf(t, { mismatches, ranges }, run, extent) {
  const mismatch = mismatches[0] ?? null;
  const common = { run, ranges, mismatch };
  if (!mismatch) return { state: "same", headline: t("quote.same"), detail: extent, ...common };
  return { state: "differs", headline: t("quote.differs"),
    detail: t("quote.differs.line", mismatch), ...common };
}

/**
 * The verdict on a scenario that the reader has changed, which nothing is compared with.
 * @param {Translate} t
 * @param {Run} run
 * @param {Range[]} ranges the line of the first command that differs from the author's
 * @returns {Verdict}
 */
export const ownCommands = (t, run, ranges) =>
  ({ state: "own", headline: t("quote.own-commands"), detail: "", run, ranges, mismatch: null });

/**
 * Says what the reader's own command does to the quoted lines.
 * @param {Translate} t
 * @param {Piece[]} pieces
 * @param {Run} original the run of the author's command
 * @param {Run} run
 * @returns {Verdict}
 */
export function judgeOwn(t, pieces, original, run) {
  /** @type {(key: string, ranges: Range[]) => Verdict} */
  const verdict = (key, ranges) =>
    ({ state: "own", headline: t("quote.own"), detail: t(key), run, ranges, mismatch: null });
  const match = matchQuote(pieces, run.lines);
  if (match.mismatches.length === 0) return verdict("quote.own.same", match.ranges);

  const [originalKeys, keys] = [lineKeys(original), lineKeys(run)];
  const before = matchQuote(pieces, original.lines);
  const ranges = before.ranges.flatMap(({ start, end }) => {
    const quotedKeys = originalKeys.slice(start, end).filter(Boolean);
    const isQuoted = keys.map((key) => quotedKeys.includes(key));
    const first = isQuoted.indexOf(true);
    return first < 0 ? [] : { start: first, end: isQuoted.lastIndexOf(true) + 1 };
  });
  // A quote that is stale anyway was not changed by the reader.
  const hasChanged = ranges.length > 0 && before.mismatches.length === 0;
  return verdict(hasChanged ? "quote.own.changed" : "quote.own.absent", ranges);
}

/**
 * Returns the section and the id of each line of a run's text, with null for the blank line between
 * two sections. It returns nothing for help and for JSON, which have no sections.
 * @param {Run} run
 */
function lineOrigins({ shape, lines }) {
  const origins = (shape?.sections ?? []).flatMap((section) =>
    [null, ...section.lines.map(({ id }) => ({ section: section.id, id }))]).slice(1);
  return origins.length === lines.length ? origins : [];
}

/**
 * Names each line of a run, so that the same line can be found in a run with other flags.
 * @param {Run} run
 */
function lineKeys(run) {
  const names = lineOrigins(run).map((origin) => origin && `${origin.section} ${origin.id}`);
  // The rows of a table share an id.
  return names.map((name, i) =>
    name ? `${name} ${names.slice(0, i).filter((each) => each === name).length}` : "");
}

/**
 * Returns the ids of the sections that a verdict's lines are in, in order.
 * @param {Verdict} verdict
 */
export function sectionsOf({ run, ranges }) {
  const origins = lineOrigins(run);
  const quoted = ranges.flatMap(({ start, end }) => origins.slice(start, end));
  return [...new Set(quoted.flatMap((origin) => origin?.section ?? []))];
}

/**
 * Explains a mismatch where its two lines do not. It returns "" if they do.
 * @param {Translate} t
 * @param {Mismatch} mismatch
 */
export function mismatchNote(t, { kind, slip, causes, codePoints }) {
  if (slip) return t(`quote.note.${slip}`);
  if (kind !== "changed" && causes.length === 0) return t(`quote.note.${kind}`);
  const cause = causes.map((each) => t(`diff.${each}`)).join("; ");
  return codePoints.length > 0 ? `${cause} (${codePoints.join(" ≠ ")})` : cause;
}
