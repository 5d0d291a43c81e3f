// Judges a demo's quotes with the element's own code, and decides which --update may rewrite.

import { isKlogError } from "../../../runtime/error.js";
import { translator } from "../../../ui/base/i18n.js";
import { canonicalCommand, commandOf, runCommand } from "../../../ui/quote/command.js";
import { matchQuote } from "../../../ui/quote/match.js";
import { fillEdit, numberEdit } from "./quote-edits.js";

/** @import { Run } from "../../../ui/quote/command.js" */
/** @import { Mismatch } from "../../../ui/quote/match.js" */
/** @import { Piece } from "../../../ui/quote/pieces.js" */
/** @import { Context, Page } from "../check.js" */
/** @import { Pitfall } from "../pitfalls.js" */
/** @import { QuoteEdit } from "./quote-edits.js" */
/** @import { PageQuote } from "./quote-tags.js" */

/**
 * @typedef {object} Verdict
 * @property {Pitfall[]} errors the author's mistakes, which leave nothing to compare
 * @property {Pitfall[]} warnings
 * @property {Pitfall[]} notes
 * @property {Mismatch[]} mismatches
 * @property {string} advice says why a stale quote may have the wrong command; or ""
 * @property {QuoteEdit[]} edits what --update writes. There are none if it must leave the quote
 */

/** @returns {Verdict} */
export const emptyVerdict = () =>
  ({ errors: [], warnings: [], notes: [], mismatches: [], advice: "", edits: [] });

const LANGUAGES = ["th", "en"];

const t = translator("en");

/**
 * Runs a command once for all pages.
 *
 * Errors: as for canonicalCommand.
 * @type {(context: Context, line: string) => Promise<Run>}
 */
async function runOnce({ engine, runs }, line) {
  const command = await canonicalCommand(engine, line);
  const run = runs.get(command) ?? await runCommand(engine, line);
  runs.set(command, run);
  return run;
}

/**
 * Runs those of some commands that are valid. An invalid one is reported at its own quote.
 * @param {Context} context
 * @param {string[]} lines
 * @returns {Promise<Map<string, Run>>} by the command as it is written
 */
export async function runValid(context, lines) {
  const runs = new Map();
  for (const line of new Set(lines)) {
    try {
      runs.set(line, await runOnce(context, line));
    } catch (error) {
      if (!isKlogError(error)) throw error;
    }
  }
  return runs;
}

/**
 * @param {Context} context
 * @param {Page} page
 * @param {PageQuote} quote
 * @param {Map<string, Run>} pageRuns those of all the page's commands
 * @returns {Promise<Verdict>}
 */
export async function judgeDemo(context, page, { tag, source, block, isTagSound }, pageRuns) {
  const verdict = emptyVerdict();
  const { commands, pieces, error, isEmpty, isInherited } = source;
  const command = oneLine(commands[0] ?? "");
  const errorsOf = (/** @type {Error} */ { message }) => [{ offset: tag.start, message }];
  let run;
  try {
    if (!block || error && !isEmpty) throw error;
    await commandOf(t, context.engine, commands);
    run = await runOnce(context, commands[0] ?? "");
  } catch (thrown) {
    if (!isKlogError(thrown)) throw thrown;
    return { ...verdict, errors: errorsOf(thrown) };
  }
  if (error) {
    const edit = isTagSound && fillEdit(page, block, command, run.lines);
    return { ...verdict, errors: errorsOf(error), edits: edit ? [edit] : [] };
  }

  const { mismatches } = matchQuote(pieces, run.lines);
  if (mismatches.length === 0) return verdict;
  const flags = trueFor(pieces, await variantsOf(context, run))?.slice(run.command.length + 1);
  const other = trueFor(pieces, pageRuns);
  const edits = mismatches.flatMap((mismatch) => numberEdit(page, block, mismatch, command) ?? []);
  // An author who names a command has chosen it, even if the quote is true for another.
  const isSafe = isTagSound && !flags && !(other && isInherited);
  const trueWith = flags ? `The quote is true with ${flags}.`
    : other && `The quote is true for another command of this page: ${oneLine(other)}`;
  return { ...verdict, mismatches, advice: trueWith ?? "",
    edits: isSafe && edits.length === mismatches.length ? edits : [] };
}

/** @param {string} command */
export const oneLine = (command) => command.replace(/\s*\\?\n\s*/g, " ");

/**
 * Returns the first command for which a quote is true.
 * @type {(pieces: Piece[], runs: Map<string, Run>) => string | undefined}
 */
const trueFor = (pieces, runs) =>
  [...runs].find(([, { lines }]) => matchQuote(pieces, lines).mismatches.length === 0)?.[0];

/**
 * Runs a command with each switch turned over, and in each language. The last flag of a name wins.
 * @type {(context: Context, run: Run) => Promise<Map<string, Run>>}
 */
function variantsOf(context, { command, shape }) {
  const switches = Object.entries(shape?.flags ?? {})
    .filter(([, value]) => typeof value === "boolean").map(([name, isOn]) => {
      const flag = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      return isOn ? ` --${flag}=false` : ` --${flag}`;
    });
  const languages = LANGUAGES.map((lang) => ` --lang ${lang}`);
  const both = switches.flatMap((flag) => languages.map((lang) => flag + lang));
  return runValid(context, [...switches, ...languages, ...both].map((more) => command + more));
}
