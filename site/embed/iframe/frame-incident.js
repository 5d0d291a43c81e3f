// Reads an incident's alert and changes from the fragment of embed.html.

import { h } from "../../ui/base/dom.js";

/** @typedef {Record<string, string>} Part */

const OF_PART = ["aside", "cost", "set", "run"];

/** @param {Part} part */
const labelOf = ({ label, aside }) => [label, aside && h("small", null, aside)];
/** @param {Part} part */
const aboutOf = ({ about }) => about && h("span", { slot: "about" }, about);
/** @param {Part} part */
const costOf = ({ cost }) => cost && h("span", { slot: "cost" }, cost);

/**
 * Returns an incident's children. A parameter belongs to the change or the choice before it.
 * @param {URLSearchParams} given
 */
export function incidentChildrenOf(given) {
  /** @type {{ change: Part, choices: Part[] }[]} */
  const changes = [];
  for (const [name, value] of given) {
    const { change = {}, choices = [] } = changes.at(-1) ?? {};
    const owner = choices.at(-1) ?? change;
    if (name === "change") changes.push({ change: { label: value }, choices: [] });
    if (name === "choice") choices.push({ label: value });
    if (name === "about") change.about = value;
    if (OF_PART.includes(name)) owner[name] = value;
  }
  const alert = given.has("alert") && h("p", {
    "slot": "alert",
    "data-at": given.get("at"),
    "data-clock": given.get("clock"),
    "data-charts": given.get("charts"),
    "data-max-changes": given.get("max-changes"),
  }, given.get("alert"));
  const choiceView = (/** @type {Part} */ choice) =>
    h("span", { "slot": "choice", "data-set": choice.set, "data-run": choice.run },
      labelOf(choice), costOf(choice));
  return [alert, changes.map(({ change, choices }) => h("p", { slot: "change" },
    h("b", null, labelOf(change)), aboutOf(change), choices.map(choiceView), costOf(change)))];
}
