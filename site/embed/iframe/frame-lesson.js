// Reads a lesson's words from the fragment of embed.html.

import { h } from "../../ui/base/dom.js";

const WORDS = ["task", "hint", "explanation"];
const OF_STEP = ["run", "watch", "key-event", "open", "question"];
const OF_CHOICE = ["expect", "on"];

/**
 * Returns a lesson's children, as plain text. A parameter of a step, or of a choice, belongs to the
 * one before it.
 * @param {URLSearchParams} given
 */
export function childrenOf(given) {
  /** @type {{ step: Record<string, string>, choices: Record<string, string>[] }[]} */
  const steps = [];
  for (const [name, value] of given) {
    const { step = {}, choices = [] } = steps.at(-1) ?? {};
    if (name === "step") steps.push({ step: { label: value }, choices: [] });
    if (name === "choice") choices.push({ label: value });
    if (OF_STEP.includes(name)) step[name] = value;
    if (OF_CHOICE.includes(name)) Object.assign(choices.at(-1) ?? {}, { [name]: value });
  }
  return [WORDS.map((slot) => given.getAll(slot).map((text) => h("p", { slot }, text))),
    steps.map(({ step, choices }) =>
      h("p", { "slot": "step", "data-run": step.run, "data-key-event": step["key-event"],
        "data-open": step.open },
        h("b", null, step.label), " ",
        step.question && [h("span", { slot: "question" }, step.question), " "],
        choices.map(({ label, expect, on }) =>
          [h("span", { "slot": "choice", "data-expect": expect, "data-on": on }, label), " "]),
        step.watch))];
}
