// The field in which a reader changes a demo's command line, or a scenario's commands.

import { h } from "../base/dom.js";

/** @import { Translate } from "../types.js" */

/**
 * @typedef {object} Field
 * @property {string} value
 * @property {(value: string) => void} edit
 * @property {() => unknown} run
 */

/** A longer script scrolls. */
const MAX_ROWS = 8;

/** @param {Field} field */
const commonProps = ({ value, edit }) => ({
  part: "command", value, translate: "no", spellcheck: "false", autocapitalize: "off",
  autocomplete: "off", oninput: (/** @type {any} */ { target }) => edit(target.value),
});

/**
 * @param {Translate} t
 * @param {Field} field
 */
export function commandLineView(t, field) {
  const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) => {
    if (key === "Enter" && !isComposing) void field.run();
  };
  return h("input", { ...commonProps(field), "type": "text", "enterkeyhint": "go", onkeydown,
    "aria-label": t("quote.command") });
}

/**
 * @param {Translate} t
 * @param {Field} field
 * @param {number} earlier how many lines are shaded, because they come before the quote's block
 */
export function scriptView(t, field, earlier) {
  const onkeydown = (/** @type {KeyboardEvent} */ { key, ctrlKey, metaKey }) => {
    if (key === "Enter" && (ctrlKey || metaKey)) void field.run();
  };
  const rows = Math.min(field.value.split("\n").length, MAX_ROWS);
  return [
    h("textarea", { ...commonProps(field), rows, "wrap": "off", "vars": { earlier }, onkeydown,
      "aria-label": t("quote.commands") }),
    h("i", { hidden: true, mount: scrollToEnd }),
  ];
}

/**
 * Shows the last lines of a script, which are those of the quote.
 * @param {HTMLElement} marker follows the field, and is not in the page yet
 */
function scrollToEnd(marker) {
  queueMicrotask(() => {
    const field = marker.previousElementSibling;
    if (field) field.scrollTop = field.scrollHeight;
  });
}
