// What Watch and Files open for a demo's quote. Both repeat its run in the whole engine.

import { callDemo } from "../../runtime/calls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";
import { filesTabOf } from "./files.js";
import { linesView } from "./output.js";
import { Watch } from "./watch.js";

/** @import { CallOptions } from "../../embed/klog.mjs" */
/** @import { DemoPanelRequest, PanelContext, QuotePanel } from "../types.js" */

/**
 * @param {PanelContext} context
 * @param {DemoPanelRequest} request
 * @param {CallOptions} call
 * @returns {Promise<QuotePanel>}
 */
export async function quotePanel({ host, lang, engine, update }, { tab, run, sections }, call) {
  const t = translator(lang);
  const options = { ...run.flags, lang, story: tab === "watch", files: tab === "files" };
  Reflect.deleteProperty(options, "dir"); // a quote always runs in memory
  const result = await callDemo(engine, run.demo, options, call);
  if (tab === "files") {
    const files = filesTabOf({ t, engine, update }, result);
    return { view: () => files.view() };
  }

  const watch = new Watch(t, { host, update, course: null }, sections);
  watch.load(result);
  // The lines are those of the quote's own run, which may be in the other language.
  const printedView = (/** @type {string} */ id) => {
    const { lines = [] } = run.sections.find((section) => section.id === id) ?? {};
    return h("div", { class: "output", lang: run.flags.lang, translate: "no" },
      linesView(t, { id, lines: lines.map((line) => ({ ...line, state: "" })) }, lang));
  };
  return {
    play: () => watch.play(),
    pause: () => watch.player.pause(),
    view: () => watch.view(printedView),
  };
}
