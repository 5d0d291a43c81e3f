// Finds the lessons in a page: the elements, the quotes and the fenced scripts.

import { LESSON_TAG } from "./files.js";
import { RAW, descendants, openingTag, parseElement, readRaw } from "./html.js";
import { contains } from "./lines.js";
import { readMarkdown } from "./markdown.js";
import { isUnknownTag } from "../check/markup.js";
import { readRST } from "./rst.js";
import { emptyStructure } from "./structure.js";

/** @import { Format } from "./formats.js" */
/** @import { Node } from "./html.js" */
/** @import { Span } from "./lines.js" */
/** @import { Structure } from "./structure.js" */
/** @typedef {{ script: string, start: number }} Fence */
/**
 * @typedef {object} Lessons
 * @property {Node[]} elements the playgrounds and the demos
 * @property {Node[]} quotes
 * @property {Structure} structure
 * @property {Span[]} escaped code spans, escapes and each "<" that Markdown shows as text
 * @property {Node[]} unknown
 * @property {Fence[]} fences those with a script
 * @property {number[]} quoted the offsets of tags in JavaScript's strings
 * @property {string | undefined} lang
 */

const COMMENT_OR_TAG = String.raw`<!--[^]*?(?:-->|(?![^]))|(?<tag><[a-z][\w-]*(?=[\s/>]))`;
/** A code span ends within its paragraph. */
const MARKDOWN = [
  "(?<escaped>(?<ticks>`+)(?!`)(?:(?!\\n[ \\t]*\\n)[^])*?(?<!`)\\k<ticks>(?!`)|\\\\.)", "`+",
  String.raw`\{/\*[^]*?\*/\}`, COMMENT_OR_TAG, "<(?=[a-z])",
].join("|");
/** An apostrophe in JSX's text begins no string, and a URL no comment. */
const JAVASCRIPT = [String.raw`(?<![\w/*])/\*[^]*?\*/|(?<!\S)//.*`,
  String.raw`(?<string>(?<![\w>])(?<quote>["'])(?:\\.|[^\\\n])*?\k<quote>|` +
    "`(?:\\\\[^]|[^\\\\`])*`)", COMMENT_OR_TAG].join("|");

/**
 * Tags in comments, scripts and fences are not lessons. One in an indented block of Markdown is
 * found, because its author has probably indented it by mistake.
 * @param {string} text with \n at the end of each line
 * @param {Partial<Format>} format
 * @returns {Lessons}
 */
export function findLessons(text, format) {
  const structure = structureOf(text, format);
  const { frontMatter, codeBlocks, rawBlocks, prose } = structure;
  /** @type {Lessons} */
  const page = { elements: [], quotes: [], structure, escaped: [], unknown: [], fences: [],
    quoted: [], lang: undefined };

  if (!format.isRST) {
    const code = codeBlocks.filter((block) => block.kind !== "indented" || !hasLesson(text, block));
    scan(page, text, without(text, [...code, ...rawBlocks, ...prose]), frontMatter.end, format);
  }
  for (const { start, end } of rawBlocks) {
    const count = page.elements.length;
    scan(page, text.slice(0, end), text.slice(0, end), start, {});
    for (const element of page.elements.slice(count)) element.isRaw = true;
  }
  for (const nodes of [page.elements, page.quotes]) nodes.sort((a, b) => a.start - b.start);
  for (const { info, lines, start, end } of codeBlocks) {
    if (!/^klog(?![\w-])/i.test(info) || page.elements.some((it) => contains(it, start))) continue;
    const script = lines.map((line) => `${line.text}\n`).join("");
    page.fences.push({ script, start: lines[0]?.start ?? end });
  }
  return page;
}

/** @type {(text: string, format: Partial<Format>) => Structure} */
function structureOf(text, format) {
  if (format.isMarkdown) return readMarkdown(text, format);
  return format.isRST ? readRST(text) : emptyStructure();
}

/** @type {(text: string, span: Span) => boolean} */
const hasLesson = (text, { start, end }) => LESSON_TAG.test(text.slice(start, end));

/**
 * Replaces some spans of a text with blank lines, so that no code span reaches across one.
 * @type {(text: string, spans: Span[]) => string}
 */
function without(text, spans) {
  const characters = text.split("");
  for (const { start, end } of spans) characters.fill("\n", start, end);
  return characters.join("");
}

/**
 * Adds the tags of a text to a page's lessons.
 * @param {Lessons} page
 * @param {string} text
 * @param {string} searched the same, without the parts that have no tags
 * @param {number} from
 * @param {Partial<Format>} format
 */
function scan(page, text, searched, from, format) {
  const { isMarkdown, isComponent } = format;
  const next = new RegExp(isMarkdown ? MARKDOWN : isComponent ? JAVASCRIPT : COMMENT_OR_TAG, "gim");
  next.lastIndex = from;
  for (let found; (found = next.exec(searched));) {
    const { tag = "", string, escaped } = found.groups ?? {};
    const name = tag.slice(1).toLowerCase();
    if (escaped) {
      page.escaped.push({ start: found.index, end: next.lastIndex });
    } else if (format.isCommonMark && isUnfinished(page.structure, text, found.index)) {
      next.lastIndex = found.index + 1;
      page.escaped.push({ start: found.index, end: next.lastIndex });
    } else if (string) {
      if (LESSON_TAG.test(string)) page.quoted.push(found.index + string.search(LESSON_TAG));
    } else if (format.hasExpressions && /^<[A-Z]\w*$/.test(tag)) {
      continue; // the author's own component, such as <KlogLesson>
    } else if (name === "klog-playground" || name === "klog-demo" || name === "klog-quote") {
      const element =
        parseElement(isMarkdown ? unquoted(text, found.index) : text, found.index, format);
      page[name === "klog-quote" ? "quotes" : "elements"].push(element);
      page.quotes.push(...descendants(element).filter((node) => node.tag === "klog-quote")
        .map(({ start }) => parseElement(text, start, format)));
      next.lastIndex = element.end;
    } else if (isUnknownTag(name)) {
      page.unknown.push(openingTag(text, found.index));
    } else if (name && !isComponent && (!isMarkdown || /^(script|style)$/.test(name))) {
      const node = openingTag(text, found.index);
      if (RAW.has(name)) readRaw(text, node);
      if (name === "html") page.lang = node.props.lang;
      // Prose that names <script> must not hide the rest of a page from the check.
      next.lastIndex = isMarkdown && node.end === text.length ? node.inside : node.end;
    }
  }
}

/**
 * Reports whether a comment or a tag begins at an offset, and does not end within its paragraph.
 * Markdown shows it as text. Our own tags do not count, because their checks explain this.
 * @type {(structure: Structure, text: string, offset: number) => boolean}
 */
function isUnfinished({ paragraphs }, text, offset) {
  const paragraph = text[offset] === "<" && paragraphs.find((span) => contains(span, offset));
  if (!paragraph) return false;
  const rest = text.slice(offset, paragraph.end);
  return !/^<klog-/i.test(rest) && !rest.includes(rest.startsWith("<!--") ? "-->" : ">");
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
