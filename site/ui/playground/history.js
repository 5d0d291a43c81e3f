// A playground's Undo and Reset.

import { END, at } from "../session/cue.js";

/** @import { Playground } from "./playground.js" */

/**
 * What Undo returns to. For a guide's script, it has the playhead and the reader's own script.
 * @typedef {{ script: string, guided?: { step: number, saved: string | null },
 *   rewind?: (() => void) | undefined }} Earlier
 */

/** @type {import("../types.js").Outcome} of a playground that has not run */
export const IDLE = { state: "idle", words: "" };

export class History {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    /** @private @type {Earlier[]} */
    this.entries = [];
  }

  get canUndo() {
    const { presses, script, isGuided, source, setup } = this.playground;
    return this.entries.length > 0 || !presses.isEmpty
      || !isGuided && script !== source?.script && script !== setup;
  }

  /** @param {() => void} [rewind] shows the present state again, ahead of the replay */
  remember(rewind) {
    const { script, isGuided, saved, stepsBegun: step } = this.playground;
    this.entries.push(isGuided ? { script, guided: { step, saved: saved?.load() ?? null } }
      : { script, rewind });
  }

  reset() {
    const { playground } = this;
    const { source, opening, context } = playground;
    if (!source) return;
    const isChanged = playground.script !== source.script;
    if (isChanged) this.remember();
    playground.presses.clear();
    playground.save(source.script);
    playground.exercise.isResumed = false;
    playground.isGuided = opening !== null;
    if (context.host.present) return void playground.open();
    if (isChanged) return playground.replay(playground.waitsForReader ? at(opening ?? 0) : END);
    if (!playground.waitsForReader) return void (playground.answer && playground.replay());
    Object.assign(playground, { hasRun: false, outcome: IDLE, difference: null });
    context.invalidate();
    playground.player.seek(opening ?? 0);
  }

  /** After a reload there is no history, so the last line goes. */
  undo() {
    const { playground } = this;
    if (playground.presses.undo()) return playground.context.update();
    const earlier = this.entries.pop();
    if (!earlier) return playground.presses.add({ edit: "undo" });
    const { script, guided, rewind } = earlier;
    rewind?.();
    playground.save(script, guided?.saved);
    playground.isGuided = guided !== undefined;
    playground.start({ range: guided ? at(guided.step) : END, isAnswered: true });
  }
}
