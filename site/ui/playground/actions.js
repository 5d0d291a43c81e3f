// The controls that change the scenario: buttons that append a line, their fields, and switches.

import { range } from "../batch-view.js";
import { button, select, toggle } from "../controls.js";
import { h } from "../dom.js";
import { FIELDS, MENUS, applies, commands } from "./commands.js";
import { buildModel } from "./model.js";
import { SETTINGS, append, formatRecord, lastSend } from "./script.js";

/** @import { Playground } from "./playground.js" */
/** @typedef {keyof typeof FIELDS} Field */

const BUTTONS = Object.keys(commands("", buildModel([]), FIELDS));

export const ACTIONS =
  ["record", "records", "acks", "broker", ...BUTTONS, ...Object.keys(SETTINGS)];

/** @type {Record<string, Field[]>} the fields before a button */
const BEFORE = {
  "retry-any": ["batch"], "crash-after": ["stage"], "tear": ["bytes"], "compact-crash": ["step"],
  "fetch-from": ["offset", "max-bytes"], "fetch-wait": ["min-bytes"], "lookup": ["offset"],
  "wait": ["duration"],
};
/** The menu of brokers goes before the first of these buttons. */
const ON_BROKER = /^(replicate-one|crash|restart.*|fsync|isolate|heal|elect.*)$/;
const TEXT = { type: "text", autocomplete: "off", autocapitalize: "off" };
/** The records field runs the script sooner than the editor does. */
const RECORDS_MS = 50;

/** @param {Playground} playground */
export function actionsView(playground) {
  const { t, fields, script, end: { sends, brokers }, context } = playground;
  const has = (/** @type {string} */ name) => playground.controls.includes(name);
  const set = (/** @type {Field} */ name) => (/** @type {string} */ value) => {
    fields[name] = value;
    context.update();
  };
  // A press may come before the previous one has been drawn.
  const lines = () => commands(playground.script, playground.end,
    { ...fields, broker: has("broker") ? fields.broker : "" });
  /** @param {string} name */
  const press = (name) => playground.edit(append(playground.script, lines()[name] || ""));
  const input = (/** @type {Field} */ name, /** @type {object} */ props) =>
    h("label", { class: "field" }, t(`play.field.${name}`), h("input", { value: fields[name],
      oninput: (/** @type {any} */ event) => set(name)(event.target.value), ...props }));
  /** @type {Record<string, string[][]>} */
  const options = {
    broker: [...brokers.keys()].map((name) => [name]),
    batch: sends.size === 0 ? [["1"]]
      : [...sends.values()].slice(-50).map(({ batch: n, firstSeq, lastSeq }) =>
        [`${n}`, firstSeq < 0 ? `${n}` : `${n} (seq ${range(firstSeq, lastSeq)})`]),
  };
  /** @param {Field} name */
  const field = (name) => {
    const menu = options[name] ?? MENUS[name]?.map((value) => [value]);
    if (!menu) return input(name, { type: "number", min: 0, inputmode: "numeric" });
    const value = menu.some(([each]) => each === fields[name]) ? fields[name] : FIELDS[name];
    return select(t(`play.field.${name}`), value, menu, set(name));
  };

  const now = lines();
  const buttons = [...new Set(playground.controls)].filter((name) => BUTTONS.includes(name)
    && applies(name, script, playground.controls));
  const firstOnBroker = has("broker") && brokers.size > 1
    && buttons.find((name) => ON_BROKER.test(name));
  const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) =>
    void (key === "Enter" && !isComposing && press("send"));
  return h("div", { class: "row" },
    has("records") && h("label", { class: "field records" }, t("play.field.records"),
      h("input", { ...TEXT, spellcheck: "false", value: lastSend.get(script),
        oninput: (/** @type {any} */ { target }) =>
          playground.type(lastSend.set(playground.script, target.value), RECORDS_MS) })),
    has("record") && input("record",
      { ...TEXT, placeholder: formatRecord("", script), enterkeyhint: "send", onkeydown }),
    has("acks") && select("acks", fields.acks,
      [["", t("play.default")], ["0"], ["1"], ["all"]], set("acks")),
    buttons.map((name, i) => h("span", { class: "action" },
      name === firstOnBroker && field("broker"), BEFORE[name]?.map(field),
      button(t(`play.${name}`), () => press(name),
        { disabled: !now[name], class: i === 0 && "primary" }))));
}

/** @param {Playground} playground */
export const settingsView = (playground) => Object.entries(SETTINGS).map(([name, setting]) =>
  playground.controls.includes(name) && toggle(playground.t(`play.${name}`),
    setting.get(playground.script), (isOn) => playground.configure(setting, isOn)));
