// The example scripts, and their menu.

import { h } from "../base/dom.js";

/** @import { Uses } from "./types.js" */

export const exampleScripts = () => Object.values(__KLOG_CONTENT__.examples);

/**
 * Returns the name of the example that a script is, or "".
 * @param {string} script
 */
export function exampleOf(script) {
  const { examples } = __KLOG_CONTENT__;
  const text = script.trim();
  return Object.keys(examples).find((name) => examples[name]?.trim() === text) ?? "";
}

/** @type {Record<string, string[]>} the buttons that a subject's examples bring to the front */
const FEATURED = {
  partitions: ["add-partition", "poll", "process"],
  groups: ["add-member", "poll", "process"],
  transactions: ["txn-commit", "txn-abort", "fetch-committed"],
};

/**
 * @param {Uses<"session" | "actions">} parts
 * @param {string} name
 */
export function openExample({ session, actions }, name) {
  const script = __KLOG_CONTENT__.examples[name];
  if (!script) return;
  const subject = __KLOG_CONTENT__.subjects.find(({ examples }) => examples.includes(name));
  actions.feature(FEATURED[subject?.name ?? ""] ?? []);
  void session.replace(script, { from: 0 });
}

/** @param {Uses<"t" | "session" | "actions">} parts */
export function examplesMenu(parts) {
  const { t, session: { script } } = parts;
  return h("label", { class: "field examples-menu" }, t("play.example"),
    h("select", { value: exampleOf(script),
      onchange: (/** @type {any} */ event) => openExample(parts, event.target.value) },
    h("option", { value: "" }, t("play.choose")),
    __KLOG_CONTENT__.subjects.map(({ name, examples }) =>
      h("optgroup", { label: t(`example.subject.${name}`) },
        examples.map((value) => h("option", { value }, t(`example.${value}`)))))));
}

/**
 * Says that Kafka has confirmed the script, if it is such an example.
 * @param {import("../types.js").Translate} t
 * @param {string} script
 */
export function confirmation(t, script) {
  const mark = __KLOG_CONTENT__.confirmed[exampleOf(script)];
  return mark && h("p", { class: "note confirmed" },
    mark.sentences.map((key) => t(`confirmed.${key}`, { ...mark })).join(" "));
}
