// Marks a run against the author's goal and expected output.

import { compare } from "../base/compare.js";
import { nameOfStep } from "../base/control-table.js";
import { differenceText } from "../base/difference.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Verdict } from "../session/types.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Outcome, Translate } from "../types.js" */

/**
 * @param {Translate} t
 * @param {Pick<Source, "script" | "expected">} golden a script, and what it must print
 * @param {PlaygroundAnswer} answer
 * @param {Record<"isGuided" | "isSolution" | "isSwitch", boolean>} origin of the script
 * @returns {Verdict}
 */
export function verdictOf(t, golden, answer, { isGuided, isSolution, isSwitch }) {
  const { expected, script: original } = golden;
  const { script, errors: [error], bytes, steps, goal } = answer;
  const isComparable = expected !== null && script === original;
  const difference = isComparable ? compare(expected, bytes) : null;
  /** @type {(state: Outcome["state"], key: string, values?: object) => Verdict} */
  const say = (state, key, values) => ({ state, words: key && t(key, values), difference });
  if (difference) {
    return say("differs", "play.differs", { position: differenceText(t, difference) });
  }
  if (error && !isComparable) return say("failed", "play.error", error);
  if (goal) {
    const { unmet } = goal;
    if (unmet?.code === "syntax") return say("own", "play.bad-goal", { message: unmet.text });
    // Only the reader's own script can solve an exercise.
    if (isGuided) return say("own", isSolution ? "play.solution-shown" : "");
    if (!unmet) return say("solved", "play.solved");
    return say("own", "play.unsolved", { message: unmet.feedback });
  }
  if (isComparable) return say("same", "play.same", { bytes: bytes.length });
  if (expected) return say("own", "play.changed");
  const hasSent = steps.some(({ command }) => nameOfStep(command) === "send");
  return say("own", isSwitch && hasSent ? "play.replayed" : "");
}
