// Reads a quote from the live page.

import { markupOf } from "../source/markup.js";
import { blockText, findBlock } from "./block.js";
import { readSource } from "./source.js";

/** @import { Markup } from "../source/lesson.js" */
/** @import { Translate } from "../types.js" */
/** @import { Source } from "./source.js" */

/**
 * Returns the quotes of an element's page, or of the shadow tree that it is in.
 * @param {Element} host
 */
export const quotesAround = (host) =>
  [.../** @type {ParentNode} */ (host.getRootNode()).querySelectorAll("klog-quote")];

/**
 * @param {Translate} t
 * @param {Element} host
 * @returns {Source}
 */
export function readQuote(t, host) {
  const readBlock = () => blockText(findBlock(t, nodesBefore(host)));
  const attributes = { run: host.getAttribute("run"), setup: host.getAttribute("setup") };
  return readSource(t, attributes, readBlock, () => {
    const quotes = quotesAround(host);
    const previous = quotes[quotes.findIndex((quote) => quote === host) - 1];
    return previous && readQuote(t, previous);
  });
}

/**
 * Yields the nodes before an element, nearest first. If it begins a paragraph, they continue before
 * that paragraph.
 * @param {Element} element
 * @returns {Generator<Markup | string>}
 */
function* nodesBefore(element) {
  for (let node = element.previousSibling; node; node = node.previousSibling) {
    if (node.nodeType === node.TEXT_NODE) yield node.nodeValue ?? "";
    if (node.nodeType === node.ELEMENT_NODE) yield markupOf(/** @type {Element} */ (node));
  }
  if (element.parentElement?.localName === "p") yield* nodesBefore(element.parentElement);
}
