// Gives an element the content that its author wrote, where Markdown and the HTML parser have moved
// its end. A start tag in a paragraph ends the element too early, because the first block inside
// closes them both. An end tag in a paragraph is ignored, so the element takes in what follows it.

import { isBrowserTooOld } from "../../ui/base/browser-support.js";

const OURS = "klog-playground, klog-demo";
/** Children that can only be parts of a lesson. */
const PART = "[slot], [type='text/klog']";

/** @type {WeakSet<HTMLElement>} */
const repaired = new WeakSet();

/** @param {HTMLElement} host */
export function repairContent(host) {
  if (repaired.has(host) || isBrowserTooOld()) return; // :has() would throw there
  const page = host.ownerDocument;
  if (page.readyState === "loading") { // the rest may not be parsed yet
    page.addEventListener("DOMContentLoaded", () => repairContent(host), { once: true });
    return;
  }
  reclaimContent(host);
  releaseContent(host);
}

/**
 * Moves out what follows the end tag in Pandoc's <p></klog-playground></p>. An element that is
 * followed by text was closed properly, and is left alone.
 * @param {HTMLElement} host
 */
function releaseContent(host) {
  if (host.nextSibling instanceof Text || repaired.has(host)) return;
  const children = [...host.children];
  const other = children.findIndex((child) => child.matches(`${OURS}, :has(${OURS})`));
  const own = other < 0 ? children : children.slice(0, other);
  // Pandoc's own code blocks have a <code>.
  const lastPart = own.findLastIndex((child) =>
    child.matches(`${PART}, :has(${PART}), pre:not(:has(code))`));
  const end = children.slice(lastPart + 1, own.length + 1).find(hadEndTag);
  if (!end || !end.firstChild && !end.nextElementSibling) return;
  repaired.add(host);
  const nodes = [...host.childNodes];
  host.after(...nodes.slice(nodes.indexOf(end)));
  if (!end.firstChild) end.remove();
}

/**
 * Reports whether a paragraph began with an ignored end tag. It is then empty, or begins with a
 * space. In a paragraph that the author wrote as HTML, Pandoc also puts a line end after the text.
 * @param {Element} element
 */
const hadEndTag = (element) => isBare(element, "p") && followsSpace(element)
  && (!element.firstChild || /^\s/.test(element.firstChild.nodeValue ?? "")
    && !element.lastChild?.nodeValue?.endsWith("\n"));

/**
 * Moves back what follows an element's paragraph, as far as it must be the element's: up to the
 * last part of a lesson, or to the empty paragraph that Python-Markdown leaves of the end tag.
 * @param {HTMLElement} host
 */
function reclaimContent(host) {
  const parent = host.parentElement;
  if (parent?.localName !== "p" || host.nextSibling) return;
  const text = host.textContent ?? "";
  // Markdown follows its own </p> with a line break. Without one, a block closed the paragraph.
  const isCut = parent.nextSibling instanceof Element
    && (followsSpace(parent) || /^\s+$/.test(text));
  const startsLine = !host.previousSibling || host.previousSibling.nodeValue?.endsWith("\n");
  // An end tag has a line of its own, unless the whole element is on one.
  let isOpen = isCut || startsLine && (!host.firstChild || /^\n[^]*\S$/.test(text));
  let lacksScript = text.trim() === "" && !host.matches("[script], [src], [preset]");
  // Indentation before the first block becomes a <br>, and leaves one more empty paragraph.
  const indent = isCut && text.trim() === "" ? host.querySelector("br") : null;
  // Inside another custom element, a slot may be that one's.
  const takesParts = host.localName === "klog-playground"
    && !parent.parentElement?.localName.includes("-");

  /** @type {Element | undefined} */
  let last;
  for (let next = parent.nextElementSibling; next; next = next.nextElementSibling) {
    const isAdjacent = next.previousElementSibling === (last ?? parent);
    const isScript = isOpen && isAdjacent && lacksScript && (isBare(next, "pre:not(:has(*))")
      || next.matches("script[type='text/klog']"));
    if (takesParts && (isCut || followsSpace(next))
      && (isScript || isPart(next))) {
      if (isScript) lacksScript = false;
      last = next;
    } else if (isBare(next, "p:empty")) {
      if (isOpen && (followsSpace(next) || isCut && !indent)) [last, isOpen] = [next, false];
    } else if (!isOpen || endsSection(next)) break;
  }
  if (!last) return;
  repaired.add(host);
  indent?.remove();
  while (parent.nextSibling && last.parentNode !== host) host.append(parent.nextSibling);
  for (const child of [...host.children]) if (isBare(child, "p:empty")) child.remove();
}

/**
 * A lesson's parts may be wrapped for readers without scripts, but so may a whole other lesson.
 * @param {Element} element
 */
const isPart = (element) => element.hasAttribute("slot")
  || element.matches(":is(ol, ul, details):has([slot])") && !endsSection(element);

/** @type {(element: Element, selector: string) => boolean} */
const isBare = (element, selector) => !element.hasAttributes() && element.matches(selector);

/**
 * Frameworks, whose nodes must not be moved, put no white space between blocks.
 * @param {Node} node
 */
const followsSpace = (node) => /\s$/.test(node.previousSibling?.nodeValue ?? "");

/**
 * No end tag is looked for beyond a heading, a rule or another custom element.
 * @param {Element} element
 */
const endsSection = (element) => element.localName !== "pre"
  && [element, ...element.querySelectorAll("*")].some((each) => /^h[1-6r]$|-/.test(each.localName));
