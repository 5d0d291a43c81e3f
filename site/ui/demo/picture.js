// The picture of a part of a demo's run, which a quote's Watch opens.

import { callDemo } from "../../runtime/calls.js";
import { frame } from "../frame.js";
import { translator } from "../i18n.js";
import { DemoStory } from "./story.js";

/** @import { CallOptions, RunShape } from "../../embed/klog.mjs" */
/** @import { Context, DemoPicture } from "../types.js" */

/**
 * Repeats a run with its story, in the page's language.
 * @param {Pick<Context, "lang" | "engine" | "update">} context
 * @param {RunShape} run
 * @param {string[]} sections the ids of those to play
 * @param {CallOptions} call
 * @returns {Promise<DemoPicture>}
 */
export async function demoPicture({ lang, engine, update }, run, sections, call) {
  const options = { ...run.flags, lang, story: true };
  Reflect.deleteProperty(options, "dir"); // it changes only the paths that are printed
  const result = await callDemo(engine, run.demo, options, call);
  const story = new DemoStory(translator(lang), sections, update);
  return {
    play: () => story.play(result, options),
    pause: () => story.player.pause(),
    view: () => frame({ player: story.view({}), lanes: story.lanesView(), details: null,
      state: "demo" }),
  };
}
