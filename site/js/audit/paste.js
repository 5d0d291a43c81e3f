// The editor for the reader's settings, which marks the lines that were read.

import { button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { MAX_WRAPPED, wrappedLines } from "../../ui/playground/editor.js";
import { find } from "../dom.js";
import { EXAMPLES } from "./examples.js";

/** @import { Audit } from "./state.js" */

/**
 * @param {ShadowRoot} root
 * @param {number} line
 */
export function goToLine(root, line) {
  /** @type {HTMLTextAreaElement} */
  const area = find(root, "#paste");
  const lines = area.value.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  area.focus();
  const mark = root.querySelectorAll("[data-number]")[line - 1];
  if (mark) mark.scrollIntoView({ block: "center" });
  else area.scrollTop = area.scrollHeight * line / lines.length - area.clientHeight / 2;
}

/**
 * Reports whether a text is the reader's, of which there is no copy.
 * @param {string} text
 */
export const isOwnText = (text) => text.trim() !== "" && !Object.values(EXAMPLES).includes(text);

/** @param {Audit} audit */
function editor(audit) {
  const { t, text, report } = audit;
  const lines = text.split("\n", MAX_WRAPPED + 1);
  const isLong = lines.length > MAX_WRAPPED || text.length > 100 * MAX_WRAPPED;
  const marks = !report || audit.isStale ? [] : [
    ...report.warnings.map(({ line = 0 }) => ({ line, kind: "error" })),
    ...report.settings.map(({ line, source }) =>
      ({ line, kind: source === "unknown" ? "error" : "read" }))];
  /** @param {{ target: HTMLTextAreaElement }} event */
  const onbeforeinput = ({ target }) => { // changes belong to the text that they were made for
    if (target.selectionEnd - target.selectionStart === target.value.length) audit.forget();
  };
  return h("div", { class: isLong ? "editor long" : "editor wraps", tabindex: -1 },
    h("div", null, !isLong && wrappedLines(lines, marks),
      // A browser may store a form's text, and send it away to check its spelling or translate it.
      h("textarea", { id: "paste", value: text, wrap: "off", autocomplete: "off",
        spellcheck: "false", autocapitalize: "off", autocorrect: "off", translate: "no",
        placeholder: t("audit.placeholder"), onbeforeinput,
        oninput: (/** @type {any} */ event) => audit.type(event.target.value) })));
}

/**
 * @param {Audit} audit
 * @param {ShadowRoot} root
 */
export function pasteView(audit, root) {
  const { t, text } = audit;
  const clear = () => {
    /** @type {HTMLTextAreaElement} */
    const area = find(root, "#paste");
    area.focus();
    area.select();
    document.execCommand("delete"); // no other way leaves the browser's Undo working
    void audit.load("");
  };
  return [
    h("div", { class: "card paste" },
      h("div", { class: "bar" }, h("label", { for: "paste" }, t("audit.paste")),
        h("small", null, t("audit.private")),
        button(t("audit.clear"), clear, { class: "tool", disabled: text === "" })),
      editor(audit)),
    !isOwnText(text) && h("div",
      { class: "starters", role: "group", "aria-labelledby": "examples" },
      h("small", { id: "examples" }, t("audit.examples")),
      Object.entries(EXAMPLES).map(([name, example]) => button(t(`audit.example.${name}`),
        () => audit.load(example), { "aria-pressed": text === example }))),
  ];
}
