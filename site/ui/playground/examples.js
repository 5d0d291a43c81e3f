// The example scripts, and their menu.

import { h } from "../dom.js";

/** @import { Playground } from "./playground.js" */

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
 * @param {Playground} playground
 * @param {string} name
 */
export function openExample(playground, name) {
  const script = __KLOG_CONTENT__.examples[name];
  if (!script) return;
  const subject = __KLOG_CONTENT__.subjects.find(({ examples }) => examples.includes(name));
  playground.actions.featured = FEATURED[subject?.name ?? ""] ?? [];
  playground.edit(script, { from: 0 });
}

/** @param {Playground} playground */
export function examplesMenu(playground) {
  const { t, script } = playground;
  return h("label", { class: "field examples-menu" }, t("play.example"),
    h("select", { value: exampleOf(script),
      onchange: (/** @type {any} */ event) => openExample(playground, event.target.value) },
    h("option", { value: "" }, t("play.choose")),
    __KLOG_CONTENT__.subjects.map(({ name, examples }) =>
      h("optgroup", { label: t(`example.subject.${name}`) },
        examples.map((value) => h("option", { value }, t(`example.${value}`)))))));
}

/**
 * Says that Kafka has confirmed the script, if it is such an example.
 * @param {Pick<Playground, "t" | "script">} playground
 */
export function confirmation({ t, script }) {
  const mark = __KLOG_CONTENT__.confirmed[exampleOf(script)];
  return mark && h("p", { class: "note confirmed" },
    mark.sentences.map((key) => t(`confirmed.${key}`, { ...mark })).join(" "));
}
