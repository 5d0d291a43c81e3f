// Joins the engine's partial answers, which it gives while a cluster runs, to its last whole one.

/** @import { PartialAnswer, PlaygroundAnswer } from "./internal.js" */

/**
 * Returns the answer for the script after a partial one. The story is shared with the old answer
 * and grows in place, since a copy would cost more with every tick.
 * @param {PlaygroundAnswer} whole
 * @param {PartialAnswer} partial
 * @returns {PlaygroundAnswer}
 */
export function extendAnswer(whole, { from, steps, story, ...rest }) {
  const told = whole.story?.steps ?? [];
  for (const [index, events] of story.steps.entries()) {
    const step = told[from + index] ??= [];
    for (const event of events) step.push(event);
  }
  const extended = { ...whole, ...rest, steps: [...whole.steps.slice(0, from), ...steps],
    text: new TextDecoder().decode(rest.bytes), newest: null };
  delete extended.goal; // it was judged on the old script
  return extended;
}
