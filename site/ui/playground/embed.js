// "Embed this" for a playground.

import { textOf } from "./lesson.js";

/** @import { Playground } from "./playground.js" */
/** @import { Source } from "./source.js" */

/**
 * @param {Playground} playground
 * @param {Source} source
 */
export function embedView(playground, source) {
  const { controls, views, setup, goal, solution, commands, task, hints, explanation } = source;
  const { t, context, layout: { embedPanel } } = playground;
  const words = embedPanel.isOpen ? [...task, ...hints, ...explanation]
    .map((part) => [part.props.slot ?? "", textOf(part).trim().replace(/\s+/g, " ")]) : [];
  return controls.includes("embed") && context.course?.embed !== null
    && embedPanel.view(t, context, () => ({
      setup, script: playground.script.slice(setup.length), goal, solution, commands,
      icons: context.host.getAttribute("icons") ?? "",
      views: views.filter((name) => name !== "expected").join(" "),
      controls: controls.filter((name) => name !== "embed" && name !== "share").join(" ")
        || "none" }), words);
}
