// Parses a page, or one element of it, into the markup that the elements read, with the place of
// each part. It follows HTML's rules as far as lessons and code blocks need them.

import { LITERAL, joinLines, literalOf } from "./jsx.js";

/** @import { Format } from "./formats.js" */
/**
 * @typedef {object} Node
 * @property {string} tag
 * @property {Record<string, string>} props
 * @property {(Node | string)[]} children
 * @property {Record<string, number>} places the offset of each attribute
 * @property {number} start the offset of its opening tag
 * @property {number} inside the offset after that
 * @property {number} end the offset after its closing tag
 * @property {"tag" | "slash" | "never"} closedBy
 * @property {string[]} templated the attributes that have a template's braces, and "#text" if its
 *   text does. Braces that are written as character references do not count
 * @property {boolean} [isComputed] an expression or a component is among its children
 * @property {boolean} [isRaw] it is in a raw block, which Markdown leaves alone
 */

export const VOID = new Set(["area", "br", "col", "embed", "hr", "img", "input", "link", "meta",
  "source", "track", "wbr"]);
/** Their content is text, whatever it looks like. */
export const RAW = new Set(["script", "style", "textarea", "title"]);
/** The opening tags that close an open <p>. */
const BLOCK = /^(p|pre|div|[ou]l|li|d[ldt]|details|summary|blockquote|table|figure|section|h\d)$/;
/** @type {Record<string, string[]>} what an opening tag closes; minifiers omit those end tags */
const CLOSES = { li: ["li"], td: ["td", "th"], th: ["td", "th"], tr: ["td", "th", "tr"] };

/** An expression of JSX, with up to two more levels of braces. */
const BRACES = String.raw`\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}`;
const ATTRIBUTE = new RegExp(String.raw`[\s/]*([^\s/>][^\s/>=]*)` +
  String.raw`(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(${LITERAL}|${BRACES}|[^\s>]*)))?`, "y");
const TEMPLATE = /\{[{%]/;
const TAG = /<!--[^]*?(?:-->|$)|<\/([a-z][^\s/>]*)[^>]*>|<[a-z]/gi;
const TAG_OR_LITERAL = new RegExp(String.raw`${TAG.source}|${LITERAL}|\{/\*[^]*?\*/\}`, "gi");

/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: "\u00a0", NewLine: "\n",
  Tab: "\t", num: "#", comma: ",", equals: "=", lbrace: "{", rbrace: "}", ldquo: "“", rdquo: "”",
  lsquo: "‘", rsquo: "’", ndash: "–", mdash: "—", hellip: "…", middot: "·", rarr: "→", larr: "←",
  times: "×" };

/**
 * Decodes numeric character references, and the named ones that a script or a quote may need.
 * @param {string} text
 */
const decode = (text) => text.replace(/&(?:#(x[\da-f]+|\d+);?|(\w+);)/gi, (all, number, name) => {
  if (name) return Object.hasOwn(ENTITIES, name) ? ENTITIES[name] ?? "" : all;
  const code = Number(`0${number}`);
  const isCharacter = code > 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  return isCharacter ? String.fromCodePoint(code) : "\ufffd";
});

/**
 * Parses the opening tag at an offset.
 * @param {string} text
 * @param {number} start
 * @param {Partial<Format>} [format]
 * @returns {Node}
 */
export function openingTag(text, start, format = {}) {
  const name = /[^\s/>]*/y;
  name.lastIndex = start + 1;
  const tag = name.exec(text)?.[0].toLowerCase() ?? "";
  /** @type {Pick<Node, "props" | "places">} */
  const { props, places } = { props: Object.create(null), places: Object.create(null) };
  const templated = [];
  let at = ATTRIBUTE.lastIndex = name.lastIndex;
  for (let found; (found = ATTRIBUTE.exec(text)); at = ATTRIBUTE.lastIndex) {
    const [all, written = "", double, single, bare] = found;
    const key = written.toLowerCase();
    if (key in props) continue; // the first one counts
    const value = double ?? single ?? bare ?? "";
    const isExpression = format.isSvelte ? value.includes("{") : bare?.startsWith("{");
    const literal = isExpression && format.hasExpressions ? literalOf(value) : null;
    // An expression is marked as Vue marks one.
    props[isExpression && literal === null ? `:${key}` : key] = literal ?? decode(value);
    if (literal === null && TEMPLATE.test(value)) templated.push(key);
    places[key] = at + all.indexOf(written);
  }
  const inside = text.indexOf(">", at) + 1 || text.length;
  const closedBy = text.slice(at, inside).endsWith("/>") ? "slash" : "never";
  return { tag, props, places, templated, children: [], start, inside, end: inside, closedBy };
}

/**
 * Reads the text of an element of RAW into it.
 * @param {string} text
 * @param {Node} node
 */
export function readRaw(text, node) {
  const closing = new RegExp(`</${node.tag}(?=[\\s/>])[^>]*>|$`, "gi");
  closing.lastIndex = node.inside;
  node.children.push(text.slice(node.inside, closing.exec(text)?.index));
  node.end = closing.lastIndex;
}

/**
 * Parses the element at an offset. One that is not closed before the next of its kind ends with its
 * opening tag.
 * @param {string} text
 * @param {number} start
 * @param {Partial<Format>} [format]
 */
export function parseElement(text, start, format = {}) {
  const root = openingTag(text, start, format);
  if (root.closedBy === "slash") return root;
  const isClosed = readChildren(text, root, format);
  const ended = (!isClosed || root.children.some(hasLesson)) && endedByQuarto(text, root);
  if (ended) return ended;
  if (!isClosed) return { ...root, children: [] };
  root.closedBy = "tag";
  return root;
}

/** @type {(node: Node | string) => boolean} */
const hasLesson = (node) => typeof node !== "string"
  && (/^klog-(playground|demo)$/.test(node.tag) || node.children.some(hasLesson));

/**
 * Quarto moves an end tag after the lessons that follow. It leaves a paragraph that is empty or
 * begins with a space, and the element ends there, as in embed/element/markdown-repair.js.
 * @param {string} text
 * @param {Node} root with the content up to the next of its kind
 * @returns {Node | null}
 */
function endedByQuarto(text, root) {
  for (const [i, child] of root.children.entries()) {
    if (typeof child === "string") continue;
    if (/^<p>(\s[^]*[^\n])?<\/p>$/.test(text.slice(child.start, child.end))) {
      return { ...root, children: root.children.slice(0, i), end: child.start, closedBy: "tag" };
    }
    if (hasLesson(child)) break;
  }
  return null;
}

/**
 * Parses a whole page. The result stands for the document, and has no tag.
 * @param {string} text
 * @param {Partial<Format>} format
 */
export function parsePage(text, format) {
  /** @type {Node} */
  const root = { tag: "", props: {}, places: {}, templated: [], children: [], start: 0, inside: 0,
    end: text.length, closedBy: "never" };
  readChildren(text, root, format);
  return root;
}

/**
 * Reads an element's content into it. It reports whether the element was closed before the end of
 * the text, and before the next of its kind.
 * @param {string} text
 * @param {Node} root
 * @param {Partial<Format>} format
 */
function readChildren(text, root, format) {
  const next = format.hasExpressions ? TAG_OR_LITERAL : TAG;
  const open = [root];
  const close = (/** @type {string} */ tag, /** @type {number} */ end) => {
    const index = open.findLastIndex((node) => node.tag === tag);
    if (index >= 0) for (const node of open.splice(index)) node.end = end;
  };
  for (let at = root.inside; open.length > 0;) {
    next.lastIndex = at;
    const found = next.exec(text);
    if (!found) return false;
    const [parent, words] = [open.at(-1) ?? root, text.slice(at, found.index)];
    if (words) parent.children.push(decode(format.isJSX ? joinLines(words) : words));
    if (TEMPLATE.test(words)) parent.templated.push("#text");
    if (format.isComponent && (words.includes("{") || /^<[A-Z]/.test(found[0]))) {
      parent.isComputed = true;
    }
    at = next.lastIndex;
    if (found[1]) close(found[1].toLowerCase(), at);
    if (found[0].startsWith("{")) parent.children.push(literalOf(found[0]) ?? "");
    if (!/^<[a-z]/i.test(found[0])) continue;

    const node = openingTag(text, found.index, format);
    if (node.tag === root.tag) return false;
    if (BLOCK.test(node.tag) && !format.isJSX) close("p", node.start);
    for (const tag of Object.hasOwn(CLOSES, node.tag) && CLOSES[node.tag] || []) {
      if (open.at(-1)?.tag === tag) close(tag, node.start);
    }
    open.at(-1)?.children.push(node);
    if (RAW.has(node.tag)) readRaw(text, node);
    else if (!VOID.has(node.tag) && node.closedBy !== "slash") open.push(node);
    at = node.end + Number(node.tag === "pre" && !format.isJSX && text[node.end] === "\n");
  }
  return true;
}

/**
 * Returns the elements inside one, in the order of the page.
 * @type {(node: Node) => Node[]}
 */
export const descendants = ({ children }) => children
  .flatMap((child) => typeof child === "string" ? [] : [child, ...descendants(child)]);
