// Finds the lessons in a page: the elements, the quotes and the fenced scripts.

import { LESSON_TAG } from "./files.js";
import { RAW, descendants, openingTag, parseElement, readRaw } from "./html.js";
import { isUnknownTag } from "./markup.js";

/** @import { Format } from "./formats.js" */
/** @import { Node } from "./html.js" */
/** @typedef {{ script: string, start: number }} Fence */
/**
 * A fence of any language.
 * @typedef {object} CodeFence
 * @property {number} start the offset of its opening line
 * @property {number} bodyStart
 * @property {number} bodyEnd
 * @property {number} end the offset after its closing line
 * @property {string} margin what stands before it in a list or a quotation
 * @property {string} info
 * @property {boolean} isCode false if it holds HTML or more Markdown
 */
/**
 * @typedef {object} Lessons
 * @property {Node[]} elements the playgrounds and the demos
 * @property {Node[]} quotes
 * @property {CodeFence[]} codeFences
 * @property {{ start: number, end: number }[]} codeSpans
 * @property {Node[]} unknown
 * @property {Fence[]} fences those with a script
 * @property {number[]} quoted the offsets of tags in JavaScript's strings
 * @property {number[]} scriptTags the offsets of <SCRIPT> tags, which JSX takes for components
 * @property {string | undefined} lang
 */

const COMMENT_OR_TAG = String.raw`<!--[^]*?(?:-->|(?![^]))|(?<tag><[a-z][\w-]*(?=[\s/>]))`;
/** A fence may be in a list or a quotation. A code span ends within its paragraph. */
const MARKDOWN = [
  String.raw`^(?<margin>[ \t>]*(?:(?:[-*+]|\d+[.)]) +)?)` +
    "(?<fence>`{3,}(?=[^`\\n]*$)|~{3,}|:{3,}(?= *\\{raw\\}))(?<info>.*)",
  "(?<ticks>`+)(?!`)(?:(?!\\n[ \\t]*(?:\\n|```))[^])*?(?<!`)\\k<ticks>(?!`)", "`+", String.raw`\\.`,
  String.raw`\{/\*[^]*?\*/\}`, String.raw`(?<![^])---\n[^]*?\n---$`, COMMENT_OR_TAG,
].join("|");
/** An apostrophe in JSX's text begins no string, and a URL no comment. */
const JAVASCRIPT = [String.raw`(?<![\w/*])/\*[^]*?\*/|(?<!\S)//.*`,
  String.raw`(?<string>(?<![\w>])(?<quote>["'])(?:\\.|[^\\\n])*?\k<quote>|` +
    "`(?:\\\\[^]|[^\\\\`])*`)", COMMENT_OR_TAG].join("|");
const RST = String.raw`^(?<margin> *)\.\. +raw:: +html *(?<block>(?:\n\s*?^\k<margin>[ \t].*)*)`;
/** The fences of MyST and Pandoc that hold HTML, and MyST's that hold more Markdown. */
const RAW_FENCE = /^\s*(\{raw\}\s+html\b|\{\s*=(html\d?|revealjs)\s*\})/i;
const DIRECTIVE = new RegExp(String.raw`^\s*\{(admonition|attention|caution|danger|error|hint|` +
  String.raw`important|note|seealso|tip|warning|dropdown|toggle|card|margin|sidebar|topic|only|` +
  String.raw`container|div|exercise|solution|(tab|grid)(-[\w-]+|s)?)\}`);

/**
 * Tags in comments, scripts and Markdown's code are not lessons.
 * @param {string} text with \n at the end of each line
 * @param {Partial<Format>} format
 * @param {number} [from] the offset to begin at
 * @returns {Lessons}
 */
export function findLessons(text, format, from = 0) {
  const { isMarkdown } = format;
  /** @type {Lessons} */
  const page = { elements: [], quotes: [], codeFences: [], codeSpans: [], unknown: [], fences: [],
    quoted: [], scriptTags: [], lang: undefined };
  /** @type {(start: number, body: string, marks: Pick<Node, "isRaw" | "isFenced">) => void} */
  const enter = (start, body, marks) => {
    const inner = findLessons(text.slice(0, start) + body, { isMarkdown: !marks.isRaw }, start);
    page.elements.push(...inner.elements.map((element) => ({ ...element, ...marks })));
    page.quotes.push(...inner.quotes);
    page.codeFences.push(...inner.codeFences);
    page.codeSpans.push(...inner.codeSpans);
    page.unknown.push(...inner.unknown);
    page.fences.push(...inner.fences);
  };
  const next = new RegExp(isMarkdown ? MARKDOWN : format.isRST ? RST
    : format.isComponent ? JAVASCRIPT : COMMENT_OR_TAG, "gim");
  next.lastIndex = from;
  for (let found; (found = next.exec(text));) {
    const { margin = "", fence, info = "", tag = "", block, string, ticks } = found.groups ?? {};
    const name = tag.slice(1).toLowerCase();
    if (block) {
      enter(next.lastIndex - block.length, block, { isRaw: true });
    } else if (ticks) {
      page.codeSpans.push({ start: found.index, end: next.lastIndex });
    } else if (string) {
      if (LESSON_TAG.test(string)) page.quoted.push(found.index + string.search(LESSON_TAG));
    } else if (format.hasExpressions && /^<[A-Z]\w*$/.test(tag)) {
      // The author's own component, such as <KlogLesson>. Earlier releases of "Embed this" wrote
      // <SCRIPT>, which is not meant as one.
      if (tag === "<SCRIPT") page.scriptTags.push(found.index);
    } else if (fence) {
      const start = next.lastIndex + 1;
      const closing = new RegExp(`^[ \\t>]*${fence}${fence[0]}*[ \\t]*$|(?![^])`, "gm");
      closing.lastIndex = Math.min(start, text.length);
      const body = text.slice(start, closing.exec(text)?.index);
      next.lastIndex = closing.lastIndex;
      const isCode = !RAW_FENCE.test(info) && !DIRECTIVE.test(info);
      page.codeFences.push({ start: found.index, bodyStart: start, bodyEnd: start + body.length,
        end: next.lastIndex, margin, info, isCode });
      if (RAW_FENCE.test(info)) enter(start, body, { isRaw: true, isFenced: fence[0] !== ":" });
      if (DIRECTIVE.test(info)) enter(start, body, { isFenced: true });
      if (!/^\s*klog(?![\w-])/i.test(info)) continue;
      page.fences.push({ script: body.replace(marginPattern(margin), ""), start });
    } else if (name === "klog-playground" || name === "klog-demo" || name === "klog-quote") {
      const element =
        parseElement(isMarkdown ? unquoted(text, found.index) : text, found.index, format);
      page[name === "klog-quote" ? "quotes" : "elements"].push(element);
      page.quotes.push(...descendants(element).filter((node) => node.tag === "klog-quote")
        .map(({ start }) => parseElement(text, start, format)));
      next.lastIndex = element.end;
    } else if (isUnknownTag(name)) {
      page.unknown.push(openingTag(text, found.index));
    } else if (name && !format.isComponent && (!isMarkdown || /^(script|style)$/.test(name))) {
      const node = openingTag(text, found.index);
      if (RAW.has(name)) readRaw(text, node);
      if (name === "html") page.lang = node.props.lang;
      next.lastIndex = node.end;
    }
  }
  return page;
}

/**
 * Returns a pattern for what Markdown removes from the start of each line of a fence.
 * @param {string} margin that of the fence's opening line
 */
export function marginPattern(margin) {
  const marks = margin.includes(">") ? " \t>" : " \t";
  return new RegExp(`^[${marks}]{0,${margin.length}}`, "gm");
}

/**
 * Turns the marks of the block quote that an offset is in into spaces.
 * @type {(text: string, offset: number) => string}
 */
function unquoted(text, offset) {
  const marks = /^[ \t>]*>/.exec(text.slice(text.lastIndexOf("\n", offset) + 1, offset))?.[0];
  return marks ? text.slice(0, offset) +
    text.slice(offset).replaceAll(`\n${marks}`, `\n${" ".repeat(marks.length)}`) : text;
}

/**
 * Returns the number of the line that has an offset.
 * @param {string} text
 * @param {number} offset
 */
export const lineAt = (text, offset) => text.slice(0, offset).split("\n").length;
