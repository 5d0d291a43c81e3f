// A history in the form that the player takes: each row is one step with one event.

/** @import { Story, StoryEvent } from "../../embed/klog.mjs" */
/** @import { Row, Run } from "./types.js" */

/** @typedef {Story & { run: Run }} RunStory */

/** @type {(row: Row, index: number) => StoryEvent} */
function eventOf({ kind, message, call, text }, index) {
  const isFault = kind === "fault"; // the scrubber marks a local event of this kind
  return {
    id: index + 1, timeMs: 0, kind, label: call ?? "", text,
    from: "program", to: isFault ? null : message?.card ?? null,
    weight: kind === "call" ? 1 : 2, key: true,
    fate: null, error: null, request: null, cause: null, partitions: [], records: [], changes: [],
  };
}

/** @type {(run: Run) => RunStory} */
export const storyOf = (run) =>
  ({ run, setup: [], steps: run.rows.map((row, i) => [eventOf(row, i)]), complete: true });

/**
 * Returns how many rows have been played when a failure first shows: up to its first fault, or all.
 * @param {Run} run
 */
export const firstFaultOf = ({ rows }) =>
  rows.findIndex(({ kind }) => kind === "fault") + 1 || rows.length;
