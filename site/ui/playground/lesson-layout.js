// Arranges a playground as a lesson: one large picture, its sentence, and the golden output.

import { frame } from "./frame.js";
import { longestCaption, promptOf } from "../guide/captions.js";
import { LessonFrame } from "../widget/lesson-frame.js";

/** @import { Panels } from "./panels.js" */

export class LessonLayout {
  #panels;
  /** @type {LessonFrame | null} */
  #frame = null;

  /** @param {Panels} panels */
  constructor(panels) {
    this.#panels = panels;
  }

  render() {
    const panels = this.#panels;
    const { hasGuide, parts: { source, exercise, check } } = panels;
    const isExercise = source.goal !== "";
    const isGolden = panels.shows("expected");
    const isVerdictNear = hasGuide || isExercise;
    // Beside steps, the free controls are with the script. Otherwise they are the way to play.
    const hidesControls = hasGuide && !isExercise;
    const { scene, transport, state: playerState } = this.playerView(hidesControls);
    const steps = panels.steps();
    const sweeps = panels.sweeps();
    const state = [playerState, hidesControls && "guided", steps && "with-steps",
      panels.shows("batch") && "with-batch", sweeps.some(Boolean) && "with-sweep",
      check.shown && "checking"];
    return frame({
      state: state.filter(Boolean).join(" "),
      isBesideSteps: hasGuide && !steps,
      head: [panels.task(), panels.printedScript()],
      player: [panels.examples(), !hidesControls && panels.controls(), panels.checkLabel(), scene,
        panels.printStandIn(), panels.saveWarning(),
        isGolden ? panels.failure() : isVerdictNear && panels.verdict()],
      // Flipping a byte may be an exercise's solution.
      lanes: [transport, steps, panels.evidence(), isExercise && panels.bytes(),
        exercise.helpView()],
      details: [panels.alert(), panels.confirmation(),
        !isGolden && [!isVerdictNear && panels.verdict(), panels.difference()],
        panels.golden(), panels.newestBatch(isGolden), exercise.goalView(),
        !isExercise && panels.bytes(), sweeps, panels.printedTranscript()],
    });
  }

  /** @param {boolean} hidesControls */
  playerView(hidesControls) {
    const panels = this.#panels;
    const { hasScript, parts: { t, context, player, guide } } = panels;
    const controls = () => hidesControls && panels.controls();
    const options = { ...panels.playerOptions(), longestCaption: longestCaption(t, guide),
      prompt: hidesControls && guide ? promptOf(t, guide) : "" };
    this.#frame ??= new LessonFrame(t, context);
    return this.#frame.view(player, options, {
      script: hasScript && (() => [controls(), panels.script()]),
      tools: () => [!hasScript && controls(), panels.extras()],
    });
  }
}
