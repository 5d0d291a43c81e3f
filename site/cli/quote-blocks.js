// Finds the code block before a <klog-quote> in a page's source, by the rule that the element uses.

import { findBlock } from "../ui/quote/block.js";
import { fencedBlock, indentedBlockBefore, preBlock } from "./code-blocks.js";
import { descendants, parsePage } from "./html.js";

/** @import { Translate } from "../ui/types.js" */
/** @import { Page } from "./check.js" */
/** @import { CodeBlock } from "./code-blocks.js" */
/** @import { Node } from "./html.js" */
/** @import { CodeFence, Lessons } from "./page.js" */

/** A last line that a generator turns into an element, such as the end of a container. */
const GENERATED = /(^|\n)[ \t>]*(:::|<<<|--8<--|\{).*\s*$/;
/** These only keep Liquid and Jinja away from a block, and leave nothing in the page. */
const RAW_TAG = /\{%-?\s*(end)?raw\s*-?%\}/g;

export class QuoteBlocks {
  /**
   * @param {Page} page
   * @param {Lessons} lessons
   */
  constructor(page, lessons) {
    this.page = page;
    /** @type {CodeFence[]} */
    this.fences = lessons.codeFences.filter(({ isCode }) => isCode);
    const root = parsePage(asHTML(page.text, lessons), page.format);
    this.nodes = [root, ...descendants(root)];
    for (const node of this.nodes) {
      if (node !== root && this.fenceAt(node)) node.tag = "pre";
    }
  }

  /**
   * Returns a quote's block, or null if only the built page has it.
   *
   * Errors: as for findBlock.
   * @param {Translate} t
   * @param {Node} quote
   * @returns {CodeBlock | null}
   */
  blockOf(t, quote) {
    const node = this.nodes.find(({ start, tag }) => start === quote.start && tag === quote.tag);
    if (!node) return null;
    const before = this.nodesBefore(node);
    const nearest = before.find((each) => typeof each !== "string" || each.trim() !== "");
    if (nearest !== undefined && this.isGenerated(nearest)) return null;
    const indented = typeof nearest === "string" && indentedBlockBefore(this.page, quote.start);
    const block = indented || this.blockIn(findBlock(t, before));
    return block.isComputed ? null : block;
  }

  /**
   * @private
   * @param {Node} pre
   */
  blockIn(pre) {
    const fence = this.fenceAt(pre);
    return fence ? fencedBlock(this.page, fence) : preBlock(this.page, pre);
  }

  /**
   * @private
   * @param {Node} node
   */
  fenceAt(node) {
    return this.fences.find(({ start }) => start === node.start);
  }

  /**
   * Returns the nodes before one, nearest first, and then those before its paragraph.
   * @private
   * @param {Node} node
   * @returns {(Node | string)[]}
   */
  nodesBefore(node) {
    const parent = this.nodes.find(({ children }) => children.includes(node));
    const siblings = parent?.children.slice(0, parent.children.indexOf(node)).reverse() ?? [];
    const isQuotationMarks = (/** @type {Node | string} */ each) =>
      this.page.format.isMarkdown && typeof each === "string" && /^[\s>]*$/.test(each);
    return [...siblings.filter((each) => !isQuotationMarks(each)),
      ...parent?.tag === "p" ? this.nodesBefore(parent) : []];
  }

  /**
   * Reports whether a node is a component, or text that ends in a template's syntax.
   * @private
   * @param {Node | string} node
   */
  isGenerated(node) {
    const { text, format: { hasExpressions, isVue } } = this.page;
    if (typeof node === "string") return GENERATED.test(node);
    return (hasExpressions || isVue) && /^<[A-Z]/.test(text.slice(node.start, node.start + 2));
  }
}

/**
 * Returns a page's text as HTML in which every offset is the same. A code fence becomes an <hr>,
 * because that is short enough for any fence, and a tag in a code span becomes text.
 * @param {string} text
 * @param {Lessons} lessons
 */
function asHTML(text, { codeFences, codeSpans }) {
  const characters = text.replace(RAW_TAG, (tag) => " ".repeat(tag.length)).split("");
  for (const { start, bodyStart, bodyEnd, end, isCode } of codeFences) {
    if (isCode) characters.fill(" ", start, end).splice(start, 4, ..."<hr>");
    else characters.fill(" ", start, bodyStart).fill(" ", bodyEnd, end);
  }
  for (const { start, end } of codeSpans) {
    for (const { index } of text.slice(start, end).matchAll(/<(?=[a-z/!])/gi)) {
      characters[start + index] = "_";
    }
  }
  return characters.join("");
}
