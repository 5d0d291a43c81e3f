// The playground's editor for a program: with colours, indentation, and buttons that move a line.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { editorView } from "../base/editor.js";
import { coloured } from "./colours.js";
import { ICONS } from "./icons.js";
import { breakLine, indent, lineAt, moveDown, moveUp, outdent, selectLine } from "./line-edits.js";

/** @import { Translate } from "../types.js" */
/** @import { Selected } from "./line-edits.js" */

/** @typedef {(selected: Selected) => Selected} Edit */
/**
 * @typedef {object} Hooks
 * @property {(text: string) => void} onInput
 * @property {() => void} onSubmit
 * @property {() => void} onPick called before a line is picked
 * @property {() => void} update
 */

/** @type {Record<string, Edit>} */
const EDITS_BY_KEY = {
  "Enter": breakLine, "Tab": indent, "Shift+Tab": outdent,
  "Alt+ArrowUp": moveUp, "Alt+ArrowDown": moveDown,
};

const LINE_TOOLS = [
  { label: "workshop.move-up", icon: ICONS.up, edit: moveUp },
  { label: "workshop.move-down", icon: ICONS.down, edit: moveDown },
  { label: "workshop.outdent", icon: ICONS.outdent, edit: outdent },
  { label: "workshop.indent", icon: ICONS.indent, edit: indent },
];

/** @param {KeyboardEvent} event */
const nameOf = ({ key, ctrlKey, metaKey, altKey, shiftKey }) =>
  [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", shiftKey && "Shift", key]
    .filter(Boolean).join("+");

/**
 * Changes a text area as typing does, so that the browser can undo the change.
 * @param {HTMLTextAreaElement} area which has the focus
 * @param {Selected} edited
 */
function typeInto(area, { text, start, end }) {
  const old = area.value;
  const most = Math.min(old.length, text.length);
  let head = 0;
  while (head < most && old[head] === text[head]) head++;
  let tail = 0;
  while (head + tail < most && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  if (text !== old) {
    const inserted = text.slice(head, text.length - tail);
    area.setSelectionRange(head, old.length - tail);
    document.execCommand(inserted ? "insertText" : "delete", false, inserted);
  }
  if (area.value !== text) area.value = text; // this browser cannot do that
  area.setSelectionRange(start, end);
}

export class ProgramEditor {
  #t;
  #host;
  #hooks;
  /** The line that the buttons move, or 0. */
  #picked = 0;
  /** Tab leaves the editor until the reader has begun to edit, and again after Escape. */
  #takesTab = false;

  /**
   * @param {Translate} t
   * @param {HTMLElement} host
   * @param {Hooks} hooks
   */
  constructor(t, host, hooks) {
    this.#t = t;
    this.#host = host;
    this.#hooks = hooks;
  }

  /** Lets the mark follow the history again. */
  dropPick() {
    this.#picked = 0;
  }

  /**
   * @param {string} text
   * @param {{ line: number, isFault: boolean }} mark where the history is; line 0 for nowhere
   * @param {{ line: number, message: string }[]} errors
   */
  view(text, mark, errors) {
    const t = this.#t;
    const isAtFault = mark.isFault && this.#picked === 0;
    return h("div", {
      class: isAtFault ? "program-editor at-fault" : "program-editor",
      onkeydown: this.#onKeydown,
      onclick: () => void (this.#takesTab = true),
    },
    editorView(t, {
      host: this.#host, script: text, setup: "", commands: "", errors, notes: [], wraps: false,
      currentLine: this.#picked || mark.line,
      placeholder: t("workshop.placeholder"),
      coloured: coloured(text),
      onFocus: () => void (this.#takesTab = false),
      onInput: () => this.#reportInput(),
      onPickLine: (line) => {
        this.#hooks.onPick();
        this.#picked = line;
        this.#hooks.update();
      },
    }),
    this.#lineTools(text));
  }

  /** @param {string} text */
  #lineTools(text) {
    const t = this.#t;
    const line = this.#picked;
    const apply = (/** @type {Edit} */ edit) => {
      const edited = edit(selectLine(text, line));
      this.#picked = lineAt(edited.text, edited.start);
      this.#hooks.onInput(edited.text);
    };
    return h("div", { class: line ? "line-tools has-line" : "line-tools" },
      h("span", null, line ? t("play.line", { line }) : t("workshop.pick-line")),
      LINE_TOOLS.map(({ label, icon, edit }) => button(icon, () => apply(edit),
        { "class": "tool", "aria-label": t(label), "title": t(label), "disabled": !line })));
  }

  get #area() {
    return /** @type {HTMLTextAreaElement} */ (this.#host.shadowRoot?.querySelector("#script"));
  }

  #reportInput() {
    const { value, selectionStart } = this.#area;
    if (this.#picked) this.#picked = lineAt(value, selectionStart);
    this.#hooks.onInput(value);
  }

  #onKeydown = (/** @type {KeyboardEvent} */ event) => {
    const area = this.#area;
    if (event.target !== area || event.isComposing || event.key === "Shift") return;
    if (event.key === "Tab" && !this.#takesTab) return;
    this.#takesTab = event.key !== "Escape";
    const name = nameOf(event);
    const edit = EDITS_BY_KEY[name];
    if (edit) {
      event.preventDefault();
      const { value: text, selectionStart: start, selectionEnd: end } = area;
      typeInto(area, edit({ text, start, end }));
      this.#reportInput();
    } else if (name === "Ctrl+Enter") {
      event.preventDefault();
      this.#hooks.onSubmit();
    }
  };
}
