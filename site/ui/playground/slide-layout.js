// A playground's steps for a clicker, and its slide.

import { CODE } from "../controls.js";
import { h } from "../dom.js";
import { slide } from "../present/slide.js";
import { guideWalk, storyWalk } from "../present/walks.js";
import { newestView } from "./bytes.js";

/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

/**
 * A guide's steps are known before the engine has answered, unless it has failed to.
 * @param {Playground} playground
 */
export function walkOf({ t, source, guide, player, context }) {
  const { recording } = player;
  if (!source || !recording && context.controller.state === "failed") return null;
  if (guide) return guideWalk(t, guide);
  return recording
    && storyWalk(player, ({ step }) => h("code", CODE, recording.steps[step]?.command));
}

/**
 * @param {Playground} playground
 * @param {Source} source
 * @param {import("../dom.js").Child} alert
 */
export function slideOf(playground, source, alert) {
  const { t, context, layout, exercise, guide, authorGuide } = playground;
  // The default controls would take room from a script that is there to be watched. Once a fault
  // on the stage has changed it, Undo is needed.
  const wantsControls = guide === authorGuide && (playground.script !== source.script
    || context.host.matches("[controls], [commands], [preset]") || source.script === source.setup);
  const controls = (source.goal || wantsControls) && layout.controls();
  const batch = playground.shows("batch") && newestView(playground, true);
  const task = exercise.taskView(source);
  const side = source.goal ? [task, exercise.goalView(source), exercise.paperView(source),
    controls, layout.verdict(), exercise.helpView(source), batch,
    playground.shows("bytes") && layout.bytes.view(),
    playground.shows("script") && layout.script()]
    : [controls, batch, layout.name === "window" && layout.script()];
  const player = [playground.check.labelView(), layout.player(), alert,
    !source.goal && layout.verdict()];
  return slide(t, context, { player, walk: walkOf(playground), intro: !source.goal && task,
    side: side.some(Boolean) && side });
}
