// The script's editor, with line numbers, and errors and notes at their lines.

import { button } from "../controls.js";
import { h } from "../dom.js";

/** @import { Child } from "../dom.js" */
/** @import { Playground } from "./playground.js" */

const MAX_LISTED = 5;

/** @param {Playground} playground */
export function editorView(playground) {
  const { t, script, errors, notes, model: { step } } = playground;
  const lines = script.split("\n");
  const failed = new Set(errors.map(({ line }) => line));
  // One text for all unmarked numbers: a script may have 10,000 lines.
  const numbers = lines.map((_, i) => failed.has(i + 1) ? `!${i + 1}` : i + 1).join("\n");
  const marks = [...notes.slice(0, MAX_LISTED).map(({ line }) => ({ line, kind: "noted" })),
    ...[...failed].slice(0, MAX_LISTED).map((line) => ({ line, kind: "error" }))];
  if (step && playground.isStepping) marks.push({ line: step.line, kind: "current" });

  /** @param {number} line */
  const goTo = (line) => {
    const area = playground.context.host.shadowRoot?.querySelector("#script");
    const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    if (!(area instanceof HTMLTextAreaElement)) return;
    area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    area.focus();
  };
  /** @type {(id: string, all: { line: number, message: string }[]) => Child} */
  const list = (id, all) => h("ul", { id, class: id }, all.slice(0, MAX_LISTED).map((each) =>
    h("li", null, button(t("play.line", each), () => goTo(each.line), { class: "link" }),
      " ", each.message)));
  const widest = lines.reduce((most, line) => Math.max(most, line.length), 0);
  return h("div", { part: "script", class: "script" },
    h("label", { for: "script" }, t("play.script")),
    h("div", { class: "editor", tabindex: -1,
      vars: { lines: Math.max(lines.length, 3), columns: widest } },
    h("div", null,
      marks.map(({ line, kind }) => h("i", { class: kind, vars: { "line-number": line } })),
      h("pre", { "aria-hidden": true }, numbers),
      h("textarea", { id: "script", value: script, wrap: "off", spellcheck: "false",
        autocapitalize: "off", autocomplete: "off", translate: "no",
        placeholder: t("play.placeholder"), "aria-invalid": errors.length > 0,
        "aria-describedby": "errors notes",
        oninput: (/** @type {any} */ event) => playground.type(event.target.value) }))),
    list("errors", errors), list("notes", notes));
}
