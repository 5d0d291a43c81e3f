// Asks the engine for a replay, which it computes in slices so that the page can show progress.

import { callPlayground } from "../../runtime/calls.js";

/** @import { IncidentRequest, PlaygroundAnswer, Refusal } from "../../runtime/internal.js" */
/** @import { Call, Context } from "../types.js" */

/**
 * The engine keeps one unfinished replay, so the incidents of a page must take turns.
 * @type {Promise<unknown>}
 */
let queue = Promise.resolve();

/**
 * @param {Context["engine"]} engine
 * @param {string} script the author's
 * @param {IncidentRequest} request
 * @param {Call & { onPercent: (percent: number) => void | Promise<void> }} options
 * @returns {Promise<PlaygroundAnswer | Refusal>}
 */
export function callReplay(engine, script, request, { onPercent, ...call }) {
  const { signal } = call;
  delete call.onPhase; // The phases of each slice would take the place of the percentage.
  const finished = queue.then(async () => {
    signal.throwIfAborted();
    await onPercent(0);
    for (;;) {
      const reply = await callPlayground(engine, script, request, call);
      signal.throwIfAborted();
      if (!("progress" in reply)) return reply;
      await onPercent(Number(reply.progress));
    }
  });
  queue = finished.catch(() => {});
  return finished;
}
