// What Watch and Files open for a scenario's quote. Both play its script again.

import { callPlay, callPlayground } from "../../runtime/calls.js";
import { klogError } from "../../runtime/error.js";
import { equipForReplay } from "../cluster/replay.js";
import { h } from "../base/dom.js";
import { FilesTab } from "../files/files-tab.js";
import { translator } from "../base/i18n.js";
import { LAYOUTS } from "../base/layouts.js";
import { LessonFrame } from "../widget/lesson-frame.js";
import { Player } from "../player/player.js";
import { tool } from "../player/transport.js";

/** @import { CallOptions, Story } from "../../embed/klog.mjs" */
/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { PanelContext, QuotePanel, ScenarioPanelRequest, ScenarioSpan } from "../types.js" */

/**
 * @param {PanelContext} context
 * @param {ScenarioPanelRequest} request
 * @param {CallOptions} call
 * @returns {Promise<QuotePanel>}
 */
export async function scenarioPanel(context, { tab, scenario }, call) {
  const { lang, engine, update } = context;
  if (tab === "watch") {
    const answer = await callPlayground(engine, scenario.script, { lang }, call);
    return watchPanel(context, /** @type {PlaygroundAnswer} */ (answer), scenario);
  }
  const options = { lang, files: true };
  const { files = [], errors } = await callPlay(engine, scenario.script, options, call);
  // This call's output is larger than the quote's, so it may have ended the run early.
  const limit = errors.find(({ code }) => code === "limit");
  if (limit) throw klogError("usage", limit.message);
  const filesTab = new FilesTab({ t: translator(lang), engine, update, files });
  return { view: () => filesTab.view() };
}

/** @type {(context: PanelContext, answer: PlaygroundAnswer, span: ScenarioSpan) => QuotePanel} */
function watchPanel({ host, lang, update }, { story, steps }, { from, to }) {
  const t = translator(lang);
  const player = new Player(t, { onMove: update, layout: LAYOUTS.lesson });
  const frame = new LessonFrame(t, { host, update, course: null });
  equipForReplay(player);
  player.load(/** @type {Story} */ (story), { steps });
  const play = () => {
    player.seek(from);
    player.play(from, to, { isStory: true });
  };

  const isStill = player.playhead.positionOf(from) === player.playhead.positionOf(to);
  const options = { range: [from, to], prompt: t(isStill ? "quote.still" : "quote.before") };
  const tools = () => h("div", { class: "extras" }, player.surfaces.tools.view());
  const view = () => {
    const boxes = frame.view(player, options, { tools });
    // At rest, the sentence may be about an earlier command than the last.
    const told = player.isPlaying ? undefined : player.playhead.told?.event.step;
    const current = steps[Math.max(from, told ?? player.step)];
    const head = h("div", { class: "watch-head" },
      h("p", null, h("code", { translate: "no" }, `> ${current?.command}`)),
      !isStill && tool("restart", t("demo.play-again"), play, { class: "tool again" }));
    return h("div", { class: "watch lesson" }, head, boxes.scene, !isStill && boxes.transport);
  };
  return { play, pause: () => player.pause(), view };
}
