// Checks the markup of guesses. steps.js plays them.

import { textOf } from "../../ui/source/lesson.js";
import { descendants } from "../read/html.js";

/** @import { Node } from "../read/html.js" */
/** @import { Pitfall } from "./pitfalls.js" */

/** @type {(parent: Node, ...slots: string[]) => Node[]} */
const slotted = (parent, ...slots) =>
  descendants(parent).filter(({ props }) => slots.includes(props.slot ?? ""));

/**
 * @param {Node} element
 * @returns {Pitfall[]}
 */
export function guessErrors(element) {
  const steps = slotted(element, "step");
  const inSteps = steps.flatMap((step) => descendants(step));
  const stray = slotted(element, "question", "choice").find((part) => !inSteps.includes(part));
  if (!stray) return steps.flatMap(errorsOf);
  return [{ offset: stray.start, message: `slot="${stray.props.slot}" is outside any step. ` +
    'A list or a <div> ends a <p>: use <div slot="step">' }];
}

/**
 * @param {Node} step
 * @returns {Pitfall[]}
 */
function errorsOf(step) {
  const parts = slotted(step, "question", "choice");
  if (parts.length === 0) return [];
  const [questions, choices] = [slotted(step, "question"), slotted(step, "choice")];
  const right = choices.filter(({ props }) => props["data-expect"]?.trim());
  const inParts = parts.flatMap((part) => [part, ...descendants(part)]);
  const hasLabel = descendants(step)
    .some((node) => /^(b|strong)$/.test(node.tag) && !inParts.includes(node));
  const wordsOf = (/** @type {Node} */ part) => textOf(part).trim();
  const repeating = (/** @type {(choice: Node) => string | undefined} */ valueOf) =>
    choices.find((each, i) => valueOf(each) && choices.map(valueOf).indexOf(valueOf(each)) < i);
  /** @type {[at: Node | false | undefined, message: string][]} */
  const rules = [
    [!hasLabel && step, "a step with a guess needs a label in <b>, or its button shows the answer"],
    [questions.length !== 1 && (questions[1] ?? step), 'a guess needs one slot="question"'],
    [choices.length < 2 && step, 'a guess needs two or more slot="choice"'],
    [right.length === 0 && step, 'no choice is right: give one data-expect="expect …"'],
    [right[1], "only the right choice may have data-expect"],
    [parts.find((part) => slotted(part, "choice").length > 0), "this tag is not closed"],
    [parts.find((part) => !wordsOf(part)), "this part of the guess has no words"],
    [repeating(wordsOf), "another choice has the same words"],
    [repeating(({ props }) => props["data-on"]), "another choice has the same data-on"],
  ];
  return rules.flatMap(([at, message]) => at ? { offset: at.start, message } : []);
}
