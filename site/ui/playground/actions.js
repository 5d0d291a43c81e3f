// The controls that change the scenario: buttons that append a line, and switches.

import { range } from "../batch-view.js";
import { button, select, toggle } from "../controls.js";
import { h } from "../dom.js";
import { SETTINGS, append, formatRecord } from "./script.js";

/** @import { Playground } from "./playground.js" */

export const STAGES = ["receive", "assign", "page-cache", "sync", "publish", "answer"];

/** @typedef {Record<"record" | "acks" | "stage" | "batch" | "bytes", string>} Fields */

/**
 * The line that each button appends, in the order of the buttons.
 * @type {Record<string, (fields: Fields & { send: string, epoch: number }) => string>}
 */
const LINES = {
  "send": ({ send }) => send,
  "drop-request": ({ send }) => `${send} --drop request`,
  "drop-ack": ({ send }) => `${send} --drop ack`,
  "new-epoch": ({ send, epoch }) => `${send} --epoch ${epoch + 1}`,
  "retry": () => "resend",
  "retry-any": ({ batch }) => `resend ${batch}`,
  "crash-after": ({ send, stage }) => `${send} --crash-after ${stage}`,
  "crash": () => "crash",
  "tear": ({ bytes }) => `tear ${bytes}`,
  "restart": () => "restart",
  "restart-no-truncate": () => "restart --no-truncate",
  "fsync": () => "fsync",
  "roll": () => "roll",
  "fetch": () => "fetch 0",
};

export const ACTIONS = ["record", "acks", ...Object.keys(LINES), ...Object.keys(SETTINGS)];

/** @param {Playground} playground */
export function actionsView(playground) {
  const { t, fields, script, end: { sends, broker }, context } = playground;
  const has = (/** @type {string} */ name) => playground.controls.includes(name);
  const set = (/** @type {keyof Fields} */ name) => (/** @type {string} */ value) => {
    fields[name] = value;
    context.update();
  };
  const batch = sends.has(Number(fields.batch)) ? fields.batch : "1";
  /** @param {string} name */
  const press = (name) => {
    const { script: now } = playground;
    const acks = fields.acks && ` --acks ${fields.acks}`;
    const send = `send ${formatRecord(fields.record, now)}${acks}`;
    const epoch = playground.end.producer?.epoch ?? 0;
    playground.edit(append(now, LINES[name]?.({ ...fields, batch, send, epoch }) ?? ""));
  };
  const input = (/** @type {keyof Fields} */ name, /** @type {object} */ props) =>
    h("label", { class: "field" }, t(`play.field.${name}`), h("input", { value: fields[name],
      oninput: (/** @type {any} */ event) => set(name)(event.target.value), ...props }));

  /** @type {Record<string, boolean>} */
  const disabled = { retry: !/^\s*send\b/im.test(script), "retry-any": sends.size === 0 };
  if (playground.steps) { // otherwise the broker's state is not known yet
    for (const name of ["crash", "crash-after", "fsync", "roll"]) disabled[name] = !broker.up;
    disabled.tear = broker.up;
  }
  /** @type {Record<string, () => import("../dom.js").Child>} the field before a button */
  const before = {
    "retry-any": () => select(t("play.field.batch"), batch, sends.size === 0 ? [["1"]]
      : [...sends.values()].slice(-50).map(({ batch: n, firstSeq, lastSeq }) =>
        [`${n}`, firstSeq < 0 ? `${n}` : `${n} (seq ${range(firstSeq, lastSeq)})`]), set("batch")),
    "crash-after": () => select(t("play.field.stage"), fields.stage,
      STAGES.map((stage) => [stage]), set("stage")),
    "tear": () => input("bytes", { type: "number", min: 1, inputmode: "numeric" }),
  };
  const buttons = Object.keys(LINES).filter(has);
  const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) =>
    void (key === "Enter" && !isComposing && press("send"));
  return h("div", { class: "row" },
    has("record") && input("record", { type: "text", placeholder: formatRecord("", script),
      autocomplete: "off", autocapitalize: "off", enterkeyhint: "send", onkeydown }),
    has("acks") && select("acks", fields.acks,
      [["", t("play.default")], ["0"], ["1"], ["all"]], set("acks")),
    buttons.map((name, i) => h("span", { class: "action" }, before[name]?.(),
      button(t(`play.${name}`), () => press(name),
        { disabled: !!disabled[name], class: i === 0 && "primary" }))));
}

/** @param {Playground} playground */
export const settingsView = (playground) => Object.entries(SETTINGS).map(([name, setting]) =>
  playground.controls.includes(name) && toggle(playground.t(`play.${name}`),
    setting.get(playground.script), (isOn) => playground.configure(setting, isOn)));
