// Tells the page around an element how far the reader has come.

/** @import { KlogLessonResult } from "../../embed/element.mjs" */
/** @import { Context } from "../types.js" */

/** The part of a result that is about guided steps, for an element without any. */
export const withoutSteps = () => ({ steps: 0, stepsFinished: 0, guesses: [] });

/**
 * Returns a function that dispatches klog-lesson after the current render, if anything has changed.
 * @param {Context["emit"]} emit
 * @param {() => KlogLessonResult} current
 */
export function lessonReporter(emit, current) {
  let reported = JSON.stringify(current());
  return () => {
    const lesson = current();
    if (JSON.stringify(lesson) === reported) return;
    reported = JSON.stringify(lesson);
    queueMicrotask(() => emit("klog-lesson", lesson));
  };
}
