// The fields in which a reader edits a demo's flags.

import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";
import { shorten } from "../base/i18n.js";

/** @import { Flag, Translate } from "../types.js" */

/**
 * @param {Translate} t
 * @param {Flag} flag
 * @param {object} field
 * @param {string | boolean | undefined} field.value
 * @param {boolean} field.isInvalid the engine has refused the value
 * @param {(value: string | boolean) => void} field.set
 * @param {() => unknown} field.submit
 */
export function flagView(t, { name, json, kind, digits, min, max }, field) {
  const { value, isInvalid, set, submit } = field;
  const oninput = (/** @type {{ target: HTMLInputElement }} */ { target }) =>
    set(kind === "bool" ? target.checked : target.value);
  const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) => {
    if (key === "Enter" && !isComposing) submit();
  };
  const input = kind === "bool" ? { type: "checkbox", checked: value }
    : { type: "text", value, spellcheck: "false", autocapitalize: "off", autocomplete: "off",
      inputmode: digits && "numeric" };
  const error = isInvalid && t(`demo.invalid.${kind}`, { value: shorten(`${value}`), min, max });
  return h("div", { class: "flag" },
    h("label", { class: kind === "bool" ? "toggle" : "field" }, h("code", CODE, `--${name}`),
      h("input", { "name": json, oninput, onkeydown, "aria-invalid": isInvalid,
        "aria-describedby": `${name}-hint`, ...input })),
    h("p", { id: `${name}-hint`, class: "note" }, t(`flag.${name}`),
      error && h("strong", null, error)));
}
