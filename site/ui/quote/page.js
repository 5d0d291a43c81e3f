// Reads the quotes of the live page, and notices when it changes.

import { translator } from "../base/i18n.js";
import { markupOf } from "../source/markup.js";
import { blockText, findBlock } from "./block.js";
import { readSource } from "./source.js";

/** @import { Markup } from "../source/lesson.js" */
/** @import { Lang } from "../types.js" */
/** @import { Source } from "./source.js" */

/** @type {WeakMap<Node, QuotePage>} */
const pages = new WeakMap();

/** A document, or a shadow tree. It keeps what it has read, since a quote needs those above it. */
export class QuotePage {
  #root;
  /** @type {Element[] | null} */
  #hosts = null;
  /** @type {Map<Element, Partial<Record<Lang, Source>>>} an error is in one language */
  #sources = new Map();
  /** @type {Set<() => void>} */
  #listeners = new Set();
  #observer = new MutationObserver(() => this.#onChange());

  /** @param {Element} host */
  static around(host) {
    const root = host.getRootNode();
    const page = pages.get(root) ?? new QuotePage(/** @type {ParentNode} */ (root));
    pages.set(root, page);
    return page;
  }

  /** @param {ParentNode} root */
  constructor(root) {
    this.#root = root;
    this.#observer.observe(root,
      { subtree: true, childList: true, characterData: true, attributeFilter: ["run", "setup"] });
  }

  /** The elements <klog-quote>, in order. */
  get hosts() {
    if (this.#observer.takeRecords().length > 0) this.#onChange();
    return this.#hosts ??= [...this.#root.querySelectorAll("klog-quote")];
  }

  /** @type {(host: Element, lang: Lang) => Source} */
  read(host, lang) {
    const { hosts } = this;
    const known = this.#sources.get(host) ?? {};
    this.#sources.set(host, known);
    const t = translator(lang);
    const attributes = { run: host.getAttribute("run"), setup: host.getAttribute("setup") };
    const readBlock = () => blockText(findBlock(t, nodesBefore(host)));
    return known[lang] ??= readSource(t, attributes, readBlock, (isWanted) => {
      const previous = hosts.slice(0, Math.max(0, hosts.indexOf(host)))
        .findLast((other) => isWanted(this.read(other, lang)));
      return previous && this.read(previous, lang);
    });
  }

  /** Has everything read again, as after a change that is not observed, such as that of a class. */
  forget() {
    this.#hosts = null;
    this.#sources.clear();
  }

  /**
   * Calls a listener after each change of the page. Returns the function that ends this.
   * @param {() => void} listener
   */
  watch(listener) {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #onChange() {
    this.forget();
    // Not in the middle of a reading, which may be what has noticed the change.
    queueMicrotask(() => this.#listeners.forEach((listener) => listener()));
  }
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
