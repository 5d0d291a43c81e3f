// What a reader of Markdown or reStructuredText finds out about a page.

/** @import { Line, Span } from "./lines.js" */

/**
 * @typedef {object} CodeBlock
 * @property {number} start
 * @property {number} end
 * @property {Line[]} lines as a browser will show them
 * @property {"fence" | "indented" | "rst" | "pre"} kind
 * @property {string} info a fence's language and options
 * @property {string} unread why its lines may not be those of the built page; or ""
 * @property {boolean} isPlain each line is written at its span, without markup
 * @property {Opening | null} opening null if lines cannot be added
 */
/**
 * How lines are added to a block.
 * @typedef {object} Opening
 * @property {number} end the offset after what opens the block
 * @property {string} separator stands between that and the first line
 * @property {string} margin stands before each line
 */
/**
 * @typedef {object} Structure
 * @property {Span} frontMatter
 * @property {CodeBlock[]} codeBlocks
 * @property {Span[]} containers each becomes an element around other blocks, as a list does
 * @property {Span[]} syntax leaves nothing in the built page
 * @property {Span[]} paragraphs and headings of Markdown, where a tag must follow its rules
 * @property {Span[]} htmlBlocks of Markdown, which end at a blank line or a closing tag
 * @property {Span[]} rawBlocks HTML that a directive passes on as it is
 * @property {Span[]} prose of reStructuredText, which shows a tag as text
 */

/** @returns {Structure} */
export const emptyStructure = () => ({ frontMatter: { start: 0, end: 0 }, codeBlocks: [],
  containers: [], syntax: [], paragraphs: [], htmlBlocks: [], rawBlocks: [], prose: [] });

export const FROM_TEMPLATE = "a template makes its block: check the built page";
