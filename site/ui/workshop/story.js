// A history in the form that the player takes: each row is one step with one event.

/** @import { Story, StoryEvent } from "../../embed/klog.mjs" */
/** @import { Row, Run } from "./types.js" */

/** @typedef {Story & { run: Run }} RunStory */

/** @param {{ kind: string }} rowOrEvent */
export const isFault = ({ kind }) => kind === "fault";

/** @type {(row: Row, index: number) => StoryEvent} */
function eventOf(row, index) {
  const { kind, message, call, text } = row;
  return {
    id: index + 1, timeMs: 0, kind, label: call ?? "", text,
    from: "program",
    to: isFault(row) ? null : message?.card ?? null, // the scrubber marks a fault that is local
    weight: kind === "call" ? 1 : 2, key: true,
    fate: null, error: null, request: null, cause: null, partitions: [], records: [], changes: [],
  };
}

/** @type {(run: Run) => RunStory} */
export const storyOf = (run) =>
  ({ run, setup: [], steps: run.rows.map((row, i) => [eventOf(row, i)]), complete: true });

/**
 * Returns how many rows there are up to the first fault, or else all.
 * @param {Run} run
 */
export const firstFaultOf = ({ rows }) => rows.findIndex(isFault) + 1 || rows.length;
