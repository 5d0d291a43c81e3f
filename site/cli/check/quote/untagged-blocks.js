// Finds the code blocks that show the engine's output, but that no working <klog-quote> checks.

import { callOutline } from "../../../runtime/calls.js";
import { isKlogError } from "../../../runtime/error.js";
import { translator } from "../../../ui/base/i18n.js";
import { placesOf } from "../../../ui/quote/match.js";
import { hasText } from "../../../ui/quote/pieces.js";
import { readSource } from "../../../ui/quote/source.js";
import { COMMAND_PROMPT } from "../../../ui/quote/transcript.js";
import { DEMO_COMMANDS } from "../../demo.js";
import { openingTag } from "../../read/html.js";
import { contains, isBlank } from "../../read/lines.js";
import { textOf } from "./quote-tags.js";
import { oneLine, runValid } from "./quote-verdicts.js";

/** @import { Run } from "../../../ui/quote/command.js" */
/** @import { Context } from "../check.js" */
/** @import { Node } from "../../read/html.js" */
/** @import { Line } from "../../read/lines.js" */
/** @import { Lessons } from "../../read/page.js" */
/** @import { Pitfall } from "../pitfalls.js" */
/** @import { QuoteBlocks } from "./quote-blocks.js" */
/** @import { PageQuote } from "./quote-tags.js" */
/** @import { Scenario } from "./scenario-verdicts.js" */
/** @import { CodeBlock } from "../../read/structure.js" */

/** @typedef {Map<string, Pick<Run, "lines">>} Outputs by their command */
/** @typedef {Pitfall & { hasCommands: boolean }} Untagged its commands are those of a scenario */

/** An element with this attribute stands where the tag would, if a block is meant to have none. */
const IGNORE = "data-klog-ignore";
const ADVICE = `put <klog-quote> after it, or <span ${IGNORE}></span> to leave it unchecked`;
const TAG = /<klog-quote(?=[\s/>])/i;
const DEMO_PROMPT = new RegExp(
  String.raw`^\$ (.*[\s/])?(klog|kaen-log)\S*\s+(${DEMO_COMMANDS.join("|")})(\s|$)`);

const t = translator("en");

/**
 * @param {Context} context
 * @param {object} page
 * @param {Lessons} page.lessons
 * @param {QuoteBlocks} page.blocks
 * @param {PageQuote[]} page.quotes
 * @param {Map<string, Run>} page.runs those of its demos' commands
 * @param {Scenario[]} page.scenarios
 * @returns {Promise<Untagged[]>}
 */
export async function untaggedBlocks(context, { lessons, blocks, quotes, runs, scenarios }) {
  const steps = scenarios.flatMap(({ played }) => played instanceof Error ? [] : played.steps);
  const transcript = steps.map(({ text }) => text).join("\n").split("\n");
  /** @type {Outputs} */
  const outputs = new Map(runs);
  outputs.set("a scenario", { lines: transcript });
  const all = [...blocks.byPre.values()];
  // A tag that finds no block is reported itself, and was probably meant for the last one.
  const tagged = quotes
    .map(({ block, tag }) => block ?? all.findLast(({ start }) => start < tag.start));
  const ignored = blocks.nodes.filter(({ props }) => IGNORE in props)
    .map((marker) => blockBefore(blocks, marker));
  const isOfLesson = (/** @type {CodeBlock} */ { start }) =>
    lessons.elements.some((element) => contains(element, start));
  // A scenario's first block may be the one without a tag, so that the later ones lack a command.
  const hasScenario = scenarios.length > 0
    || quotes.some(({ source, unread }) => !unread && source.commands.length === 0);
  const found = [];
  for (const block of all) {
    if (tagged.includes(block) || ignored.includes(block) || isOfLesson(block)) continue;
    const hasCommands = await showsCommands(context, block.lines);
    const pitfall = await tagInBlock(context, block, outputs, hasCommands)
      ?? missingTag(block, outputs, hasCommands && hasScenario);
    if (pitfall) found.push({ ...pitfall, hasCommands });
  }
  return found;
}

/** @type {(blocks: QuoteBlocks, marker: Node) => CodeBlock | null} */
function blockBefore(blocks, marker) {
  try {
    return blocks.blockOf(t, marker);
  } catch (error) {
    if (isKlogError(error)) return null; // so the block still gets its warning
    throw error;
  }
}

/**
 * Finds a tag that stands in a block, under the output that it should check. Such a block begins
 * with output, while an example of a quote begins with markup.
 * @param {Context} context
 * @param {CodeBlock} block
 * @param {Outputs} outputs
 * @param {boolean} hasCommands
 * @returns {Promise<Pitfall | null>}
 */
async function tagInBlock(context, { lines }, outputs, hasCommands) {
  const index = lines.findIndex(({ text }) => TAG.test(text));
  const line = lines[index];
  if (!line) return null;
  const rest = textOf({ lines: lines.slice(index) });
  const column = rest.search(TAG);
  const { run } = openingTag(rest, column).props;
  const above = [...lines.slice(0, index), { ...line, text: line.text.slice(0, column).trimEnd() }];
  const candidates = new Map([...outputs, ...await runValid(context, run ? [run] : [])]);
  const isUnderOutput = hasCommands || showsSession(above)
    || commandWithPlace(firstParagraph(above), candidates, 1);
  if (!isUnderOutput) return null;
  return { offset: line.start, message: "not checked, because this tag is inside the code block: " +
    "end the block before the tag" };
}

/** @type {(lines: Line[]) => Line[]} */
function firstParagraph(lines) {
  const start = lines.findIndex((line) => !isBlank(line));
  const end = lines.findIndex((line, i) => i > start && isBlank(line));
  return end < 0 ? lines : lines.slice(0, end);
}

/** @type {(block: CodeBlock, outputs: Outputs, isOfScenario: boolean) => Pitfall | null} */
function missingTag({ start, lines }, outputs, isOfScenario) {
  if (isOfScenario) {
    return { offset: start, message: `this block has commands, but no tag: ${ADVICE}` };
  }
  const command = showsSession(lines) ? "a demo" : commandWithPlace(lines, outputs, 2);
  if (!command) return null;
  return { offset: start,
    message: `this block shows the output of ${oneLine(command)}, but has no tag: ${ADVICE}` };
}

/**
 * Reports whether some lines start with a demo's command, and have more than commands.
 * @param {Line[]} lines
 */
function showsSession(lines) {
  const [first = "", ...rest] = textOf({ lines }).replace(/\\\n/g, " ").trim().split("\n");
  return DEMO_PROMPT.test(first) && rest.some((line) => !/^\s*(\$ |#|(…|\.\.\.)?$)/.test(line));
}

/**
 * Reports whether some lines start as a scenario's transcript does, apart from a "$ " line.
 * @type {(context: Context, lines: Line[]) => Promise<boolean>}
 */
async function showsCommands({ engine }, lines) {
  const first = lines.find(({ text }) => hasText(text) && !text.startsWith("$ "))?.text ?? "";
  return COMMAND_PROMPT.test(first) && (await callOutline(engine, first)).commands.some(Boolean);
}

/**
 * Returns a command whose output has a place for each piece of some lines.
 * @param {Line[]} lines
 * @param {Outputs} outputs
 * @param {number} atLeast fewer lines than this prove nothing
 */
function commandWithPlace(lines, outputs, atLeast) {
  const attributes = { run: "", setup: null };
  const { pieces } = readSource(t, attributes, () => textOf({ lines }), () => undefined);
  const count = pieces.flatMap((piece) => piece.lines).filter(hasText).length;
  if (count < atLeast) return undefined;
  return [...outputs].find(([, output]) =>
    pieces.every((piece) => placesOf(piece.lines, output.lines).length > 0))?.[0];
}
