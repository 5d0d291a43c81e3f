// Arranges a playground in an author's page: all of its views, one under another.

import { frame } from "./frame.js";
import { hasStage } from "./shows.js";

/** @import { Panels } from "./panels.js" */

/**
 * For a playground in which no view shows the script's run.
 * @param {Panels} panels
 */
export const sweepsLayout = (panels) =>
  frame({ player: null, state: "plain", details: [panels.sweeps(), panels.embedThis()] });

/** @param {Panels} panels */
export function embedLayout(panels) {
  const { hasGuide, hasScript, parts: { source, player, exercise, check } } = panels;
  const isStaged = hasStage(source);
  const isExercise = source.goal !== "";
  const isGolden = panels.shows("expected");
  // An exercise's verdict must be in sight of its buttons, and a guide's errors of its steps.
  const isVerdictNear = isStaged && !isGolden && (hasGuide || isExercise);
  const areBytesNear = isStaged && isExercise; // flipping one may be the solution
  const controls = panels.controls();
  const steps = panels.steps();
  const help = exercise.helpView();
  const state = [hasGuide && !isExercise && "guided", steps && "with-steps", !isStaged && "plain",
    check.shown && "checking"];
  return frame({
    state: state.filter(Boolean).join(" "),
    head: [panels.task(), !hasScript && panels.printedScript()],
    player: isStaged && [panels.examples(), !hasGuide && controls, panels.checkLabel(),
      panels.saveWarning(), panels.player(), panels.printStandIn(),
      isVerdictNear ? panels.verdict() : hasGuide && panels.failure(),
      areBytesNear && panels.bytes()],
    lanes: isStaged && [steps, steps && controls, help,
      panels.shows("picture") && player.transport.timelineView(), panels.evidence(),
      hasGuide && !steps && controls],
    details: [panels.alert(),
      !isStaged && [panels.examples(), steps, controls, panels.has("play") && panels.player(),
        panels.saveWarning()],
      panels.confirmation(),
      !isGolden && [!isVerdictNear && panels.verdict(), panels.difference()],
      !isStaged && help,
      panels.newestBatch(isGolden), panels.golden(), exercise.goalView(),
      hasScript && panels.script(), !areBytesNear && panels.bytes(),
      panels.sweeps(), panels.extras(), panels.printedTranscript()],
  });
}
