// Describes the reader's choices in words.

import { parseOthers } from "../saved/records.js";
import { editOf, labelText } from "./markup.js";

/** @import { Translate } from "../types.js" */
/** @import { Attempt } from "./attempt.js" */
/** @import { Choice } from "./markup.js" */

/**
 * Returns a name for each choice, such as "acks (till): all".
 * @type {(attempt: Attempt, chosen: Choice[]) => string[]}
 */
export const choiceNames = (attempt, chosen) => attempt.changesMadeBy(chosen)
  .map(({ change, to }) => `${labelText(change.label)}: ${to.label.text}`);

/**
 * Lists some choices for use in a sentence.
 * @type {(t: Translate, attempt: Attempt, chosen: Choice[]) => string}
 */
export function quotedNames(t, attempt, chosen) {
  const names = choiceNames(attempt, chosen).map((name) => `“${name}”`);
  const last = names.pop() ?? "";
  return names.length > 0 ? t("incident.and", { others: names.join(", "), last }) : last;
}

/**
 * Describes a stored choice by its label. One that is no longer offered has only its settings and
 * commands, which lose the names of their lines.
 * @type {(attempt: Attempt, edit: string) => string}
 */
export function storedChoiceText(attempt, edit) {
  const offered = attempt.changes.flatMap(({ choices }) => choices);
  const [name] = choiceNames(attempt, offered.filter((choice) => editOf(choice) === edit));
  if (name) return name;
  const lines = parseOthers(edit).join("\n").trim().split("\n");
  const texts = lines.map((line) => line.replace(/^@\S+| # @.*| !\S+/g, "").trim());
  return texts.filter(Boolean).join(", ") || lines.join(", ");
}

/** @type {(t: Translate, attempt: Attempt) => string} */
export const overLimitText = (t, { chosen: { length: count }, maxChanges: max }) =>
  t("incident.limit.exceeded", { count, max, extra: count - max });
