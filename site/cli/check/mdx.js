// What goes wrong with a lesson in an MDX file: MDX refuses it, or changes it.

import { hasAbove } from "../read/files.js";
import { descendants } from "../read/html.js";
import { mdxRefusal } from "../read/mdx-syntax.js";

/** @import { Page } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Pitfall } from "./pitfalls.js" */

const DOCUSAURUS = ["js", "mjs", "cjs", "ts"].map((ending) => `docusaurus.config.${ending}`);
/** A line that Markdown takes for a heading, a quotation or a list item. */
const BLOCK_MARK = /(?<=\n[ \t]*)(?:#{1,6}(?=\s)|>|[-*+](?= ))/;
const BLANK_LINE = /(?<=\S[ \t]*\n)[ \t]*\n\s*\S/;

/**
 * Returns what makes a site's build fail.
 * @type {(page: Page, elements: Node[]) => Pitfall[]}
 */
export function mdxErrors({ file, text }, elements) {
  const allowsComments = hasAbove(file, ...DOCUSAURUS); // which removes them by default
  return elements.filter(({ closedBy }) => closedBy !== "never") // which is reported anyway
    .flatMap(({ start }) => mdxRefusal(text, start, { allowsComments }) ?? []);
}

/**
 * Returns what MDX accepts, but changes so that a script is no longer the author's.
 * @type {(text: string, element: Node) => Pitfall[]}
 */
export function mdxPitfalls(text, element) {
  if (element.tag === "klog-demo") return [];
  const hasScript = ["script", "src", "preset"].some((name) => name in element.props);
  const isScript = (/** @type {Node} */ { tag, props }) => props.slot
    ? /^(setup|goal|solution|expected)$/.test(props.slot) : tag === "pre" && !hasScript;
  const parts = [...element.children.filter((child) => typeof child !== "string"),
    ...descendants(element).filter(({ props }) => props.slot)];
  return [...new Set(parts)].filter(isScript).flatMap(({ inside, end }) => {
    const script = text.slice(inside, text.lastIndexOf("<", end - 1));
    if (script.trimStart().startsWith("{")) return []; // an expression is not Markdown
    const mark = BLOCK_MARK.exec(script);
    const blank = BLANK_LINE.exec(script);
    const problem = mark ? `takes this ${mark[0]} for Markdown` : "joins the lines around this one";
    const found = mark ?? blank;
    return found ? { offset: inside + found.index,
      message: `MDX ${problem}: put the whole text in {\`...\`}` } : [];
  });
}

/**
 * Returns the parts of a lesson that become a <p> in a <p>. A browser that parses that as HTML
 * moves the words out of the part, unless a framework renders the page again.
 * @type {(text: string, element: Node) => Pitfall[]}
 */
export const nestedParagraphs = (text, element) => descendants(element)
  .filter(({ tag, props, children, start, inside }) => tag === "p" && props.slot &&
    /^[ \t]*$/.test(text.slice(text.lastIndexOf("\n", start) + 1, start)) &&
    /^[ \t]*\n\s*(?![\s{])/.test(text.slice(inside)) &&
    children.some((child) => typeof child === "string" && child.trim()))
  .map(({ start }) => ({ offset: start, message: "MDX puts another <p> into this one, which " +
    "can part it from its words: begin them directly after the opening tag, or use <div>" }));
