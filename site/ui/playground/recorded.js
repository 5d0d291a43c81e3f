// Plays a guide of the course from the runs that the build has recorded, until the engine answers.
// The engine's own run still follows, and only that gets a verdict.

/** @import { RecordedRun } from "../types.js" */
/** @import { Playground } from "./playground.js" */

/** @param {RecordedRun | null} run */
export const isRecorded = (run) => run !== null && !("bytes" in run);

/**
 * Reports whether a run can take the place of the one shown without moving the playhead.
 * @param {RecordedRun} run
 * @param {RecordedRun | null} shown
 */
export const confirms = (run, shown) =>
  isRecorded(shown) && JSON.stringify(run.story) === JSON.stringify(shown?.story);

/**
 * Plays the waiting cue, or without one shows the opening state.
 * @param {Playground} playground
 */
export async function showRecorded(playground) {
  const { cue, context: { host, course } } = playground;
  if (playground.answer || !course) return;
  const runs = course.recordedRuns(host);
  try {
    await playground.prepare();
  } catch {
    return; // the engine's run reports it
  }
  const run = (await runs).find(({ script }) => script === playground.script);
  if (!run || playground.answer || cue !== playground.cue || !cue && playground.shown) return;
  const step = playground.opening ?? 0;
  playground.display(run, cue ? cue.range : { from: step, to: step });
  if (cue) cue.range = null;
}
