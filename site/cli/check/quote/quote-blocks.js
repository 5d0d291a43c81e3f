// Finds the code block before a <klog-quote> in a page's source, by the rule that the element uses.

import { findBlock } from "../../../ui/quote/block.js";
import { descendants } from "../../read/html.js";
import { pageTree } from "../../read/page-tree.js";
import { preBlock } from "../../read/pre-block.js";
import { FROM_TEMPLATE } from "../../read/structure.js";

/** @import { Translate } from "../../../ui/types.js" */
/** @import { Page } from "../check.js" */
/** @import { Node } from "../../read/html.js" */
/** @import { Lessons } from "../../read/page.js" */
/** @import { CodeBlock } from "../../read/structure.js" */

/** A last line that a generator turns into an element, such as the end of a container. */
const GENERATED = /(^|\n)[ \t]*(:::|\/\/\/|<<<|--8<--|\{).*\s*$/;
/** Sphinx joins this directive with its neighbours, into one element that has all their blocks. */
const INLINE_TAB = /^(\.\. +tab::|[`~:]{3,}\s*\{tab\})/;
/** What Jinja, Liquid, Hugo, mdBook and MkDocs replace, even in a fence. */
const TEMPLATE = /\{[{%]|^\s*--8<--/;

export class QuoteBlocks {
  /**
   * @param {Page} page
   * @param {Lessons} lessons
   */
  constructor(page, lessons) {
    this.page = page;
    const root = pageTree(page, lessons);
    this.nodes = descendants(root);
    /** @private @type {Map<Node | string, Node>} */
    this.parents = new Map([root, ...this.nodes]
      .flatMap((parent) => parent.children.map((child) => [child, parent])));
    const written = new Map(lessons.structure.codeBlocks.map((block) => [block.start, block]));
    /** @type {Map<Node, CodeBlock>} every block of the page, in order, by its <pre> */
    this.byPre = new Map(this.nodes.filter(({ tag }) => tag === "pre").map((pre) => {
      const block = written.get(pre.start);
      const hasTemplate = block?.lines.some(({ text }) => TEMPLATE.test(text));
      return [pre, block && hasTemplate ? { ...block, unread: FROM_TEMPLATE }
        : block ?? preBlock(page, pre)];
    }));
  }

  /**
   * Returns the block before a tag, or null if only the built page has it.
   *
   * Errors: as for findBlock.
   * @param {Translate} t
   * @param {Node} element
   * @returns {CodeBlock | null}
   */
  blockOf(t, element) {
    const node = this.nodeOf(element);
    if (!node) return null;
    const before = this.nodesBefore(node);
    const nearest = before.find((each) => typeof each !== "string" || each.trim() !== "");
    if (nearest !== undefined && this.isGenerated(nearest)) return null;
    return this.byPre.get(findBlock(t, before)) ?? null;
  }

  /**
   * Returns a tag's node in the page's tree. It has none if other markup takes it for text.
   * @param {Node} element
   */
  nodeOf(element) {
    return this.nodes.find(({ start, tag }) => start === element.start && tag === element.tag);
  }

  /**
   * Returns the nodes before one, nearest first, and then those before its paragraph.
   * @private
   * @param {Node} node
   * @returns {(Node | string)[]}
   */
  nodesBefore(node) {
    const parent = this.parents.get(node);
    const siblings = parent?.children.slice(0, parent.children.indexOf(node)).reverse() ?? [];
    return [...siblings, ...parent?.tag === "p" ? this.nodesBefore(parent) : []];
  }

  /**
   * Reports whether a node is a component, a tab of Sphinx, or text that ends in a template's
   * syntax.
   * @private
   * @param {Node | string} node
   */
  isGenerated(node) {
    const { text, format: { hasExpressions, isVue } } = this.page;
    if (typeof node === "string") return GENERATED.test(node);
    if (INLINE_TAB.test(text.slice(node.start, node.end))) return true;
    return (hasExpressions || isVue) && /^<[A-Z]/.test(text.slice(node.start, node.start + 2));
  }
}
