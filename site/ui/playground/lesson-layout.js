// Arranges a playground as a lesson: one large picture, its sentence, and the golden output.

import { differenceView } from "../difference.js";
import { frame } from "../frame.js";
import { longestCaption } from "../guide/captions.js";
import { LessonPlayer } from "../lesson-frame.js";
import { newestView } from "./bytes.js";
import { confirmation, examplesMenu } from "./examples.js";

/** @import { Child } from "../dom.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Layout } from "./layout.js" */

export class LessonLayout {
  /** @param {Layout} layout supplies the parts */
  constructor(layout) {
    this.layout = layout;
    this.player = new LessonPlayer(layout.t, layout.playground.context);
  }

  /**
   * @param {Source} source
   * @param {Child} alert
   * @param {Child[]} sweeps
   */
  render(source, alert, sweeps) {
    const { layout } = this;
    const { t, playground, hasGuide } = layout;
    const { authorGuide, exercise, check, difference } = playground;
    const isExercise = source.goal !== "";
    const isGolden = playground.shows("expected");
    const hasBatch = playground.shows("batch");
    // Beside steps, the free controls are with the script. Otherwise they are the way to play.
    const hidesControls = hasGuide && !isExercise;
    const { scene, transport } = this.playerView(source, hidesControls);
    const verdict = layout.verdict(isGolden ? t("play.ready") : "");
    const bytes = playground.shows("bytes") && layout.bytes.view();
    const state = ["lesson", hidesControls && "guided", authorGuide && "with-steps",
      hasBatch && "with-batch", sweeps.some(Boolean) && "with-sweep", check.shown && "checking"];
    return frame({
      state: state.filter(Boolean).join(" "),
      isBesideSteps: hasGuide && !authorGuide,
      head: [exercise.taskView(source), exercise.paperView(source)],
      player: [layout.has("examples") && examplesMenu(playground),
        !hidesControls && layout.controls(), check.labelView(), scene, layout.standIn.view(source),
        isGolden ? layout.failure() : (hasGuide || isExercise) && verdict],
      // Flipping a byte may be an exercise's solution.
      lanes: [transport, authorGuide?.view(t), layout.evidence(), isExercise && bytes,
        exercise.helpView(source)],
      details: [alert, layout.has("examples") && confirmation(playground),
        !isGolden && [!hasGuide && !isExercise && verdict,
          difference && differenceView(t, difference)],
        isGolden && layout.transcript.expectedView(source.expected, verdict),
        hasBatch && newestView(playground, isGolden),
        exercise.goalView(source), !isExercise && bytes, sweeps, layout.paper()],
    });
  }

  /**
   * @private
   * @param {Source} source
   * @param {boolean} hidesControls
   */
  playerView(source, hidesControls) {
    const { layout } = this;
    const { playground, hasScript } = layout;
    const controls = () => hidesControls && layout.controls();
    playground.player.longestCaption = longestCaption(playground);
    return this.player.view(playground.player, layout.playerOptions(), {
      script: hasScript && (() => [controls(), layout.script()]),
      tools: () => [!hasScript && controls(), layout.extras(source)],
    });
  }
}
