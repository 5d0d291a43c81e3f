// Splits a quote's block into its command and the lines that it quotes.

import { klogError } from "../../runtime/error.js";
import { hasText, piecesOf, withoutBlankEnd } from "./pieces.js";
import { COMMAND_PROMPT, entriesOf, scriptOf } from "./transcript.js";

/** @import { Translate } from "../types.js" */
/** @import { Piece } from "./pieces.js" */
/** @import { ScenarioPart } from "./transcript.js" */

/**
 * A quote as its author wrote it.
 * @typedef {object} Source
 * @property {string[]} commands how its command is written: twice, if the quote has both a run
 *   attribute and a "$ " line. It is empty if the command is unknown
 * @property {Piece[]} pieces of a demo's output
 * @property {ScenarioPart | null} part of a scenario; null for a demo, and after an error
 * @property {Error | null} error why the quote cannot be judged
 * @property {boolean} isInherited it has an earlier quote's demo, or continues that one's scenario
 * @property {boolean} isEmpty its only error is that it has nothing of a demo's output
 */
/** @typedef {{ run: string | null, setup: string | null }} Attributes */

const PROMPT = "$ ";

/**
 * Reports whether a command line is that of a scenario. This only chooses the engine, which then
 * reads the line itself.
 * @param {string} line
 */
const isPlay = (line) => /(?:^|\s)(play|\w+-demo)(?:\s|$)/.exec(line)?.[1] === "play";

/** @param {Pick<Source, "commands">} source */
export const isOfScenario = ({ commands }) => commands.some(isPlay);

/** @param {Source} source */
const mayBeOfScenario = (source) => source.commands.length === 0 || isOfScenario(source);

/**
 * Reads a quote. A quote with an error keeps its command, because the next quote may rely on it.
 * @param {Translate} t
 * @param {Attributes} attributes
 * @param {() => string} readBlock returns the block's text, or throws why there is no block
 * @param {(isWanted: (source: Source) => boolean) => Source | undefined} findPrevious returns the
 *   nearest such quote above it on the page
 * @returns {Source}
 */
export function readSource(t, { run, setup }, readBlock, findPrevious) {
  /** @type {Source} */
  const source = { commands: run === null ? [] : [run], pieces: [], part: null, error: null,
    isInherited: false, isEmpty: false };
  try {
    // Blank lines at the block's edges do not count.
    const lines = withoutBlankEnd(splitLines(readBlock()));
    const first = Math.max(0, lines.findIndex(hasText));
    const from = first + countPromptLines(lines.slice(first));
    const prompt = lines.slice(first, from).join("\n");
    if (prompt) source.commands.push(prompt.slice(PROMPT.length));
    source.isInherited = source.commands.length === 0;
    const previous = source.isInherited ? inheritedFrom(lines[first], findPrevious) : undefined;
    if (previous) source.commands = previous.commands;
    checkCommands(t, source.commands, lines, from);

    if (isOfScenario(source)) {
      const entries = entriesOf(t, lines, from);
      if (previous && !previous.part) throw klogError("usage", t("quote.error.other-quote"));
      source.part = { earlier: previous?.part ? scriptOf(previous.part) : [], entries,
        setup: splitLines(setup ?? "").map((line) => line.trim()).filter(hasText) };
      return source;
    }
    if (hasText(setup ?? "")) throw klogError("usage", t("quote.error.setup"));
    source.isEmpty = from === lines.length;
    source.pieces = piecesOf(lines.slice(from), from);
    if (source.pieces.length === 0) throw klogError("usage", t("quote.error.empty"));
  } catch (error) {
    source.error = /** @type {Error} */ (error);
  }
  return source;
}

/**
 * Returns the quote whose command a block inherits. A scenario goes on after a demo's quote, and a
 * demo after a scenario's. With no demo above it, output may be a scenario's that lacks its "> ".
 * @param {string | undefined} firstLine
 * @param {(isWanted: (source: Source) => boolean) => Source | undefined} findPrevious
 */
function inheritedFrom(firstLine, findPrevious) {
  if (COMMAND_PROMPT.test(firstLine ?? "")) return findPrevious(mayBeOfScenario);
  return findPrevious((source) => !isOfScenario(source)) ?? findPrevious(isOfScenario);
}

/**
 * Splits a block or an output into lines. The last line needs no line end.
 * @param {string} text
 */
export const splitLines = (text) => text.replace(/\r?\n$/, "").split(/\r?\n/);

/**
 * Returns how many lines the command at the start of a block has. As in a terminal, it continues
 * after a line that ends in a backslash.
 * @param {string[]} lines
 */
function countPromptLines(lines) {
  if (!lines[0]?.startsWith(PROMPT)) return 0;
  return lines.findIndex((line) => !line.endsWith("\\")) + 1 || lines.length;
}

/**
 * Errors: a KlogError unless the quote has one command, as far as that shows without the engine.
 * @param {Translate} t
 * @param {string[]} commands
 * @param {string[]} lines
 * @param {number} from the index of the first quoted line
 */
function checkCommands(t, [attribute, prompt], lines, from) {
  if (attribute === undefined) throw klogError("usage", t("quote.error.no-command"));
  if (prompt !== undefined && isPlay(attribute) !== isPlay(prompt)) {
    throw klogError("usage", t("quote.error.two-commands", { attribute, prompt }));
  }
  const second = lines.findIndex((line, index) => index >= from && line.startsWith(PROMPT));
  if (second >= 0) throw klogError("usage", t("quote.error.second-command", { line: second + 1 }));
}
