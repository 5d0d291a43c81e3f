// Copies a part of the page into plain objects, which kaen-log check can also build from a file.

/** @import { Markup } from "./lesson.js" */

/**
 * Copies an element, whose words the playground shows in its own styles. The copy of a script
 * would run again, so only a scenario is kept.
 * @param {Element} element
 * @returns {Markup}
 */
export const markupOf = ({ localName, attributes, childNodes }) => ({
  tag: localName,
  props: Object.fromEntries([...attributes].map(({ name, value }) => [name, value])),
  children: [...childNodes].flatMap((node) => {
    if (node.nodeType !== 1) return node.nodeType === 3 ? node.nodeValue ?? "" : [];
    const copy = markupOf(/** @type {Element} */ (node));
    const isCode = copy.tag === "script" && !copy.props.slot && copy.props.type !== "text/klog";
    return /** @type {Markup["children"]} */ (isCode ? [] : [copy]);
  }),
});
