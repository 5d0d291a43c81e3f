// Draws Kafka mode's settings panel, once a reader has opened it.

import { CODE, button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { icon } from "../stage/marks.js";

export { default as styles } from "./settings.css";

/** @import { PanelSetting } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {PanelSetting & { refusal: string }} Row its value is the one that was chosen last */
/**
 * @typedef {object} PanelOptions
 * @property {Row[]} rows
 * @property {string[]} scopes in which the reader can change something
 * @property {string} scope the one that the reader has chosen, or ""
 * @property {string} topic
 * @property {(scope: string) => void} onScope
 * @property {(row: Row, value: string) => void} onChange
 * @property {() => void} onClose
 */

/** With more scopes than this, the panel shows one at a time. */
const MAX_SCOPES_AT_ONCE = 2;
/** A menu with a longer choice leaves too little room for its label. */
const MAX_SHORT_CHOICE = 12;

/**
 * @param {Translate} t
 * @param {PanelOptions} options
 */
export function panelView(t, { rows, scopes, scope: wanted, topic, onScope, onChange, onClose }) {
  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    onClose();
  };
  const hasTabs = scopes.length > MAX_SCOPES_AT_ONCE;
  const chosen = scopes.includes(wanted) ? wanted : scopes[0] ?? "";
  const tab = (/** @type {string} */ scope) => button(t(`cluster.settings.${scope}`),
    () => onScope(scope), { "aria-pressed": scope === chosen });
  const group = (/** @type {string} */ scope) => h("fieldset", { key: scope },
    h("legend", null, !hasTabs && [h("b", null, t(`cluster.settings.${scope}`)), " "],
      h("small", null, t(`cluster.settings.${scope}-effect`, { topic }))),
    rows.filter((row) => row.scope === scope).map((row) => rowView(t, row, onChange)));
  return h("div", { "class": "settings-panel", "role": "group", "tabindex": -1, onkeydown,
    "aria-label": t("cluster.settings.title") },
  button(icon("cross", 18), onClose,
    { "class": "tool close", "aria-label": t("cluster.settings.close") }),
  hasTabs && h("p", { class: "scopes" }, scopes.map(tab)),
  h("div", null, hasTabs ? group(chosen) : scopes.map(group)));
}

/**
 * @param {Translate} t
 * @param {Row} row
 * @param {PanelOptions["onChange"]} onChange
 */
function rowView(t, row, onChange) {
  const { name, value, choices, isLocked, offBy, refusal } = row;
  const onchange = (/** @type {{ target: HTMLSelectElement }} */ { target }) =>
    onChange(row, target.value);
  const meaning = offBy ? t("cluster.settings.off-by", { name: offBy })
    : t(`cluster.settings.about.${name}`);
  const isLong = choices.some(({ length }) => length > MAX_SHORT_CHOICE);
  return [h("label", { class: isLong ? "field long" : "field" },
    h("span", null, h("span", CODE, name), " ", h("small", { class: offBy && "off" }, meaning)),
    h("select", { value, disabled: isLocked, onchange },
      choices.map((choice) => h("option", { value: choice }, choice)))),
  h("p", { class: "refusal", role: "alert" }, refusal || null)];
}
