// Recognises the copy buttons that a site's theme adds to code blocks. It needs no DOM.

/** @import { Markup } from "./lesson.js" */

const BUTTONS = ["button", "[role*=button]", "nav", ".buttons", ".toolbar"];
/** The class of a span, a div or a link that serves as a button, such as "copybtn". */
const COPY = /copy(?!able|right)|clipboard/i;

/** @param {Markup} element */
const classesOf = ({ props }) => props.class ?? props.classname ?? "";

/**
 * Matches the selectors TAG, .CLASS and [ATTRIBUTE*=TEXT], where spaces in the attribute are
 * ignored. The check has no DOM, and so no Element.matches.
 * @param {Markup} element
 * @param {string} selector
 */
export function matches(element, selector) {
  const { tag, props } = element;
  if (selector.startsWith(".")) return classesOf(element).split(/\s+/).includes(selector.slice(1));
  const [, attribute, text = ""] = /^\[(.+)\*=(.+)\]$/.exec(selector) ?? [];
  return attribute ? (props[attribute] ?? "").replace(/\s/g, "").includes(text) : tag === selector;
}

/** @type {(node: Markup | string) => boolean} */
const hasContent = (node) => typeof node !== "string"
  && (["pre", "code"].includes(node.tag) || "slot" in node.props || node.children.some(hasContent));

/**
 * A theme may also mark a block itself with a class such as "copy".
 * @param {Markup | string} node
 * @param {(element: Markup) => boolean} [confirms] decides where only the class suggests a button
 */
export const isButton = (node, confirms = () => true) => typeof node !== "string"
  && (BUTTONS.some((selector) => matches(node, selector))
    || COPY.test(classesOf(node)) && confirms(node))
  && !hasContent(node);

/**
 * Returns a copy of a lesson without the buttons in and beside its <pre> elements. A button
 * anywhere else is the author's.
 * @param {Markup} element
 * @returns {Markup}
 */
export function withoutThemeButtons(element, isInBlock = false) {
  const isBlock = isInBlock || element.tag === "pre";
  const hasBlock = element.children
    .some((child) => typeof child !== "string" && child.tag === "pre");
  const children = element.children
    .filter((child) => !((isBlock || hasBlock) && isButton(child)))
    .map((child) => typeof child === "string" ? child : withoutThemeButtons(child, isBlock));
  return { ...element, children };
}
