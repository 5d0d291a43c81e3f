// "Your settings": an editor, or the folded listing. Only a press of the reader's changes one into
// the other, so a report never interrupts typing.

import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { MAX_WRAPPED, wrappedLines } from "../../ui/base/editor.js";
import { icon } from "../../ui/stage/marks.js";
import { find } from "../dom.js";
import { EXAMPLES } from "./examples.js";
import { listingView } from "./listing.js";

/** @import { Child } from "../../ui/base/dom.js" */
/** @import { Range } from "./folding.js" */
/** @import { Audit, Step } from "./state.js" */

/**
 * Reports whether a text is the reader's, of which there is no copy.
 * @param {string} text
 */
export const isOwnText = (text) => text.trim() !== "" && !Object.values(EXAMPLES).includes(text);

export class PasteView {
  /**
   * @param {Audit} audit
   * @param {ShadowRoot} root
   */
  constructor(audit, root) {
    this.audit = audit;
    this.root = root;
    this.isEditing = true;
    /** @type {Range[]} the lines that the reader has unfolded or gone to, the latest last */
    this.opened = [];
    /** @private @type {{ text: string, key: string, view: Child } | null} */
    this.cached = null;
  }

  /** @returns {HTMLTextAreaElement} */
  get area() {
    return find(this.root, "#paste");
  }

  /**
   * Shows an example or a link's values.
   * @param {string} text
   * @param {Step[]} steps
   */
  load(text, client = "", steps = []) {
    this.isEditing = text === "";
    this.opened = [];
    void this.audit.load(text, client, steps);
  }

  fold() {
    if (!this.isEditing || this.audit.isEmpty) return;
    this.isEditing = false;
    this.audit.page.onChange();
  }

  /** Opens the editor, at the line that the reader went to last. */
  edit() {
    const { area, root } = this;
    const line = this.opened.at(-1)?.first;
    this.isEditing = true;
    this.opened = [];
    this.audit.page.onChange();
    if (line) {
      const end = area.value.split("\n", line).join("\n").length;
      area.setSelectionRange(end, end);
    }
    area.focus();
    if (line) root.querySelectorAll("[data-number]")[line - 1]?.scrollIntoView({ block: "center" });
  }

  clear() {
    this.area.focus();
    this.area.select();
    document.execCommand("delete"); // no other way leaves the browser's Undo working
    this.load("");
  }

  /**
   * Shows some lines in the listing, and moves the focus to the first.
   * @param {Range} range
   */
  goTo(range) {
    this.opened.push(range);
    this.isEditing = this.audit.isEmpty;
    this.audit.page.onChange();
    const row = this.root.querySelector(`[data-line="${range.first}"]`);
    if (row instanceof HTMLElement) row.focus();
  }

  /**
   * A button that goes to a line.
   * @param {number} [line]
   */
  chip(line = 0) {
    return line > 0 && button(this.audit.t("audit.line", { line }),
      () => this.goTo({ first: line, last: line }), { class: "line-chip" });
  }

  view() {
    const { audit, isEditing, audit: { t, text } } = this;
    return [
      h("section", { class: "card paste", tabindex: -1, "aria-labelledby": "paste-title" },
        h("div", { class: "card-top" }, h("h2", { id: "paste-title" }, t("audit.paste")),
          h("small", null, icon("lock", 14), t("audit.private")),
          !audit.isEmpty && button(t(isEditing ? "audit.done" : "audit.edit"),
            () => isEditing ? this.fold() : this.edit(), { class: "tool", isSingle: true })),
        this.content(),
        isEditing && text !== "" && h("div", { class: "paste-tools" },
          button(t("audit.clear"), () => this.clear(), { class: "tool" }))),
      !isOwnText(text) && h("div",
        { class: "starters", role: "group", "aria-labelledby": "examples" },
        h("small", { id: "examples" }, t("audit.examples")),
        Object.entries(EXAMPLES).map(([name, example]) => button(t(`audit.example.${name}`),
          () => this.load(example), { "aria-pressed": text === example }))),
    ];
  }

  /**
   * A paste can be long, so it is not described again for each round of the search.
   * @private
   */
  content() {
    const { audit, isEditing, opened, audit: { text, marks } } = this;
    const key = JSON.stringify([isEditing, opened, marks]);
    if (this.cached?.text !== text || this.cached.key !== key) {
      const listing = !isEditing && listingView(audit, opened, (range) => this.goTo(range));
      this.cached = { text, key, view: [this.editor(), listing] };
    }
    return this.cached.view;
  }

  /**
   * The editor is hidden and not removed, to keep the browser's Undo.
   * @private
   */
  editor() {
    const { audit, isEditing, audit: { t, text, marks } } = this;
    const lines = text.split("\n", MAX_WRAPPED + 1);
    const isLong = lines.length > MAX_WRAPPED || text.length > 100 * MAX_WRAPPED;
    const stripes = marks.map(({ line, kind }) =>
      ({ line, kind: kind === "fix" ? "error" : kind }));
    /** @param {{ target: HTMLTextAreaElement }} event */
    const onbeforeinput = ({ target }) => { // a link's client belongs to the link's text
      if (target.selectionEnd - target.selectionStart === target.value.length) audit.forget();
    };
    return h("div",
      { class: isLong ? "editor long" : "editor wraps", tabindex: -1, hidden: !isEditing },
      h("div", null, isEditing && !isLong && wrappedLines(lines, stripes),
        // A browser may store a form's text, or send it away to check or translate it.
        h("textarea", { id: "paste", value: text, wrap: "off", autocomplete: "off",
          spellcheck: "false", autocapitalize: "off", autocorrect: "off", translate: "no",
          "aria-labelledby": "paste-title", placeholder: t("audit.placeholder"), onbeforeinput,
          oninput: (/** @type {any} */ event) => audit.type(event.target.value) })));
  }
}
