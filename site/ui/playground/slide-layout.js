// A playground's steps for a clicker, and its slide.

import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";
import { slide } from "../present/slide.js";
import { guideWalk, storyWalk } from "../present/walks.js";
import { commandsIn } from "../session/cue.js";

/** @import { Panels } from "./panels.js" */
/** @import { Uses } from "./types.js" */
/** @import { WindowLayout } from "./window-layout.js" */

/**
 * A guide's steps are known before the engine has answered, unless it has failed to.
 * @param {Uses<"context" | "guide" | "player">} parts
 */
export function walkOf({ context, guide, player }) {
  const { t, recording } = player;
  if (!recording && context.controller.state === "failed") return null;
  if (guide) return guideWalk(t, guide);
  return recording
    && storyWalk(player, ({ step }) => h("code", CODE, recording.steps[step]?.command));
}

/** @param {Panels} panels */
function exerciseSide(panels) {
  const { exercise } = panels.parts;
  return [panels.task(), exercise.goalView(), !panels.hasScript && panels.printedScript(),
    panels.controls({ hasHistory: true }), panels.verdict(), exercise.helpView(),
    panels.newestBatch(true), panels.bytes(), panels.shows("script") && panels.script()];
}

/**
 * The default controls would take room from a script that is there to be watched. Once a fault on
 * the stage has changed it, Undo is needed.
 * @param {Panels} panels
 */
function storySide(panels) {
  const { context, source, session, guide } = panels.parts;
  const wantsControls = session.isChanged || source.script === source.setup
    || context.host.matches("[controls], [commands], [preset]");
  const hasControls = wantsControls && (!guide || guide.isAuthors);
  return [hasControls && panels.controls({ hasHistory: true }), panels.newestBatch(true)];
}

/**
 * @param {Panels} panels
 * @param {string} notice
 * @param {WindowLayout | null} page the playground page's layout, which has its own controls
 */
export function slideLayout(panels, notice, page) {
  const { t, context, source: { goal, setup }, session: { shown } } = panels.parts;
  const side = page?.slideSide() ?? (goal ? exerciseSide(panels) : storySide(panels));
  const options = panels.playerOptions(shown ? commandsIn(shown, setup) : 0);
  const player = [panels.checkLabel(), panels.parts.player.view(options),
    panels.printStandIn(panels.hasScript && goal !== ""), panels.saveWarning(),
    panels.alert(notice), !goal && panels.verdict()];
  return slide(t, context, { player, walk: walkOf(panels.parts), intro: !goal && panels.task(),
    side: side.some(Boolean) && side });
}
