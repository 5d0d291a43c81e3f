// The script's editor, with line numbers, and errors and notes at their lines.

import { button } from "./controls.js";
import { h } from "./dom.js";

/** @import { Child } from "./dom.js" */
/** @import { Translate } from "../types.js" */

/**
 * @typedef {object} Editor
 * @property {HTMLElement} host
 * @property {string} script
 * @property {string} setup its first lines, which are locked
 * @property {string} commands the only ones allowed, or ""
 * @property {{ line: number, message: string }[]} errors
 * @property {{ line: number, message: string }[]} notes
 * @property {number} currentLine 0 for none
 * @property {boolean} wraps
 * @property {() => void} onFocus
 * @property {(script: string) => void} onInput
 * @property {string} [placeholder]
 * @property {Child} [coloured] the same text with colours, which lies under the text area
 * @property {(line: number) => void} [onPickLine] a line's number was pressed
 */

const MAX_LISTED = 5;
/** Wrapping takes an element for each line. */
export const MAX_WRAPPED = 300;

/**
 * Scrolls the editor to a marked line, unless the reader is typing in another.
 * @param {HTMLElement} mark
 * @param {number} [line] of an error, whose message takes room from the editor
 */
const follow = (mark, line) => requestAnimationFrame(() => {
  const editor = mark.closest(".editor");
  const area = editor?.querySelector("textarea");
  const caretLine = area?.value.slice(0, area.selectionStart).trimEnd().split("\n").length;
  if (!editor || editor.matches(":focus-within") && caretLine !== line) return;
  const { offsetTop: top, offsetHeight: height } = mark;
  editor.scrollTop = Math.min(top - height,
    Math.max(editor.scrollTop, top + 2 * height - editor.clientHeight));
});

/**
 * Returns an invisible copy of the text, which wraps as the text area does, and so has each number
 * and mark beside its line.
 * @param {string[]} lines
 * @param {{ line: number, kind: string, props?: object | false }[]} marks
 */
export function wrappedLines(lines, marks) {
  return h("span", { "aria-hidden": true }, lines.map((text, i) => {
    const { kind, props } = marks.findLast(({ line }) => line === i + 1) ?? {};
    return h("span", { "data-number": `${kind === "error" ? "!" : ""}${i + 1}`, "data-text": text,
      ...kind === "current" && { key: text, mount: follow }, ...props },
    kind && h("i", { class: kind }));
  }));
}

/** @type {(t: Translate, editor: Editor) => Child} */
export function editorView(t, editor) {
  const { host, script, setup, commands, errors, notes, currentLine: current } = editor;
  const locked = setup.split("\n").length - 1;
  const lines = script.split("\n");
  const failed = new Set(errors.map(({ line }) => line));
  // One text for all unmarked numbers: a script may have 10,000 lines.
  const numbers = lines.map((_, i) => failed.has(i + 1) ? `!${i + 1}` : i + 1).join("\n");
  /** @type {Parameters<typeof wrappedLines>[1]} */
  const marks = [...notes.slice(0, MAX_LISTED).map(({ line }) => ({ line, kind: "noted" })),
    ...[...failed].slice(0, MAX_LISTED).map((line, i) => ({ line, kind: "error",
      props: i === 0 && { key: `${line} ${lines[line - 1]} ${errors[0]?.message}`,
        mount: (/** @type {HTMLElement} */ mark) => follow(mark, line - locked) } }))];

  /** @param {number} line */
  const goTo = (line) => {
    const area = host.shadowRoot?.querySelector("#script");
    const start = lines.slice(locked, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    if (!(area instanceof HTMLTextAreaElement) || line <= locked) return;
    area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    area.focus();
  };
  /** @type {(id: string, all: { line: number, message: string }[]) => Child} */
  const list = (id, all) => h("ul", { id, class: id }, all.slice(0, MAX_LISTED).map((each) =>
    h("li", null, button(t("play.line", each), () => goTo(each.line), { class: "link" }),
      " ", each.message)));
  /** @param {MouseEvent & { currentTarget: Element }} event */
  const pickLine = ({ currentTarget, offsetY }) => {
    const { lineHeight, paddingTop } = getComputedStyle(currentTarget);
    const line = Math.ceil((offsetY - parseFloat(paddingTop)) / parseFloat(lineHeight));
    if (line >= 1 && line <= lines.length) editor.onPickLine?.(line);
  };
  const widest = lines.reduce((most, line) => Math.max(most, line.length), 0);
  const hasCurrent = !!current && errors.length === 0 && current <= lines.length;
  const wraps = editor.wraps && lines.length <= MAX_WRAPPED;
  if (wraps && hasCurrent) marks.unshift({ line: current, kind: "current" });
  return [
    h("div", { class: wraps ? "editor wraps" : "editor", tabindex: -1,
      vars: { lines: Math.max(lines.length - locked, 3), columns: widest } },
    h("div", null, setup && h("i", { class: "locked", vars: { locked } }),
      !wraps && hasCurrent && h("i", { key: current,
        class: "current", vars: { "line-number": current }, mount: follow }),
      wraps ? wrappedLines(lines, marks) : h("span", null, marks.map(({ line, kind, props }) =>
        h("i", { class: kind, vars: { "line-number": line }, ...props }))),
      !wraps && h("pre", { "aria-hidden": true, "onclick": pickLine }, numbers),
      h("div", null,
        editor.coloured && h("pre", { "class": "coloured", "aria-hidden": true }, editor.coloured),
        setup && h("pre", { part: "setup", class: "setup", role: "group", translate: "no",
          "aria-label": t("play.setup") }, setup),
        h("textarea", { id: "script", value: script.slice(setup.length), wrap: "off",
          spellcheck: "false", autocapitalize: "off", autocomplete: "off", translate: "no",
          placeholder: editor.placeholder
            ?? t(setup || commands ? "play.your-lines" : "play.placeholder"),
          "aria-invalid": errors.length > 0, "aria-describedby": "rules errors notes",
          onfocus: editor.onFocus,
          oninput: (/** @type {any} */ event) => editor.onInput(setup + event.target.value) })))),
    h("pre", { class: "paper", translate: "no" },
      setup && h("span", { class: "locked" }, setup), script.slice(setup.length)),
    h("p", { id: "rules", class: "note", hidden: !setup && !commands },
      setup && t("play.locked"), " ",
      commands && t("play.allowed", { commands: commands.replaceAll(" ", ", ") })),
    list("errors", errors), list("notes", notes)];
}
