// How far the reader has come in a lesson, for the page around it.

import { read, tryWrite } from "../saved/storage.js";

/** @import { KlogLessonResult } from "../../embed/element.mjs" */
/** @import { Playground } from "./playground.js" */

export class Results {
  /** @param {Playground} playground with its source loaded */
  constructor(playground) {
    this.playground = playground;
    // A solved script outlives a reload, and so must the help that led to it.
    this.key = `${playground.saved?.key} help ${playground.saved?.version}`;
    const [hints, solution] = read(this.key)?.split(" ") ?? [];
    this.hintsOpened = Number(hints) || 0;
    this.solutionShown = solution === "true";
    this.stepsFinished = 0;
    /** @private */
    this.announced = JSON.stringify(this.current());
  }

  /** Takes note of the help that the exercise shows now. */
  recordHelp() {
    const { hintsShown, isSolutionShown } = this.playground.exercise;
    this.hintsOpened = Math.max(this.hintsOpened, hintsShown);
    this.solutionShown ||= isSolutionShown;
    tryWrite(this.key, `${this.hintsOpened} ${this.solutionShown}`);
  }

  /** @returns {KlogLessonResult} */
  current() {
    const { guide, source, shown, errors } = this.playground;
    if (guide && !guide.slider?.chosen && shown && errors.length === 0) {
      this.stepsFinished = Math.max(this.stepsFinished, guide.begun);
    }
    const hints = source?.hints.length ?? 0;
    return { steps: guide?.plan.steps.length ?? 0, stepsFinished: this.stepsFinished,
      guesses: guide?.guesses() ?? [], hints, hintsOpened: Math.min(hints, this.hintsOpened),
      solutionShown: this.solutionShown };
  }

  /** Dispatches klog-lesson after the current render, if anything has changed. */
  announce() {
    const lesson = this.current();
    if (JSON.stringify(lesson) === this.announced) return;
    this.announced = JSON.stringify(lesson);
    queueMicrotask(() => this.playground.context.emit("klog-lesson", lesson));
  }
}
