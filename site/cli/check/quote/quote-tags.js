// Reads each <klog-quote> of a page: its tag, its block and its command.

import { translator } from "../../../ui/base/i18n.js";
import { isOfScenario, readSource } from "../../../ui/quote/source.js";
import { whyUnknown } from "../elements.js";
import { contains } from "../../read/lines.js";
import { OPENING_TAG } from "../../read/markdown.js";
import { markupErrors, unclosed } from "../markup.js";
import { mdxErrors } from "../mdx.js";
import { FROM_TEMPLATE } from "../../read/structure.js";

/** @import { Source } from "../../../ui/quote/source.js" */
/** @import { Page } from "../check.js" */
/** @import { Node } from "../../read/html.js" */
/** @import { Lessons } from "../../read/page.js" */
/** @import { Pitfall } from "../pitfalls.js" */
/** @import { QuoteBlocks } from "./quote-blocks.js" */
/** @import { CodeBlock } from "../../read/structure.js" */

/**
 * @typedef {object} PageQuote
 * @property {Node} tag
 * @property {Pitfall[]} tagErrors
 * @property {Source} source
 * @property {CodeBlock | null} block
 * @property {string} unread why the check cannot judge it, and what to do; or ""
 * @property {boolean} isCommandKnown false if a template has its command
 * @property {boolean} isTagSound neither its tag nor one that it inherits from has a mistake
 */

const VALID_TAG = new RegExp(`^${OPENING_TAG}$`, "i");
const HIDDEN = "the markup above takes this tag for text: close each <script>, <style>, " +
  "<textarea> and <title>, or check the built page";

const t = translator("en");

/**
 * @param {Page} page
 * @param {Lessons} lessons
 * @param {QuoteBlocks} blocks
 * @returns {PageQuote[]}
 */
export function readQuotes(page, lessons, blocks) {
  /** @type {PageQuote[]} */
  const quotes = [];
  for (const tag of lessons.quotes) {
    const notElement = whyNotElement(page, lessons, tag);
    const { source, block, unread, isCommandKnown, previous } = readQuote(blocks, tag, quotes);
    const tagErrors = notElement ? [] : [...unclosed(tag, page.format), ...markupErrors(tag)];
    const isRefused = page.format.isMDX && mdxErrors(page, [tag]).length > 0;
    const followsMistake = previous?.isTagSound === false || lessons.unknown
      .some(({ start }) => start < tag.start && start > (previous?.tag.start ?? -1));
    const isTagSound = !notElement && !isRefused && tagErrors.length === 0
      && !(source.isInherited && followsMistake);
    quotes.push({ tag, tagErrors, source, block, unread: notElement || unread, isCommandKnown,
      isTagSound });
  }
  return quotes;
}

/**
 * @param {QuoteBlocks} blocks
 * @param {Node} tag
 * @param {PageQuote[]} above
 * @returns {Pick<PageQuote, "source" | "block" | "unread" | "isCommandKnown">
 *   & { previous: PageQuote | undefined }} previous is the quote whose command it has inherited
 */
function readQuote(blocks, tag, above) {
  const computed = whyUnknown(tag);
  let unread = computed && `${computed}: check the built page`;
  /** @type {CodeBlock | null} */
  let block = null;
  const readBlock = () => {
    if (!blocks.nodeOf(tag)) unread ||= HIDDEN;
    block = blocks.blockOf(t, tag);
    unread ||= block ? block.unread : FROM_TEMPLATE;
    return block ? textOf(block) : "";
  };
  /** @type {PageQuote | undefined} */
  let previous;
  const findPrevious = (/** @type {(source: Source) => boolean} */ isWanted) => {
    previous = above.findLast(({ source }) => isWanted(source));
    if (previous?.isCommandKnown === false) {
      unread ||= "a template has the previous quote's command: check the built page";
    }
    if (previous?.unread && isOfScenario(previous.source)) {
      unread ||= "it continues a quote that is not checked";
    }
    return unread ? undefined : previous?.source;
  };
  const { run = null, setup = null } = computed ? {} : tag.props;
  const source = readSource(t, { run, setup }, readBlock, findPrevious);
  const isCommandKnown = !unread || source.commands.length > 0;
  return { source, block, unread, isCommandKnown, previous };
}

/** @type {(block: Pick<CodeBlock, "lines">) => string} */
export const textOf = ({ lines }) => lines.map(({ text }) => `${text}\n`).join("");

/**
 * Says why Markdown will show a tag as text, or returns "".
 * @type {(page: Page, lessons: Lessons, tag: Node) => string}
 */
function whyNotElement({ text, format }, { structure }, { start, inside }) {
  if (structure.codeBlocks.some((block) => contains(block, start))) {
    return "Markdown shows an indented tag as code: remove the indentation";
  }
  if (!format.isCommonMark) return "";
  const paragraph = structure.paragraphs.find((span) => contains(span, start));
  const around = paragraph ?? structure.htmlBlocks.find((span) => contains(span, start));
  if (around && inside > around.end) {
    return "Markdown ends the block within this tag: write the tag on one line";
  }
  const written = text.slice(start, inside).replace(/\n[ \t>]*(?=.)/g, " ");
  return !paragraph || VALID_TAG.test(written) ? ""
    : 'Markdown shows this tag as text: write it as <klog-quote run="…">';
}
