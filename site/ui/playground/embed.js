// "Embed this" for a playground.

import { guides } from "../guide/guide.js";

/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

/**
 * @param {Playground} playground
 * @param {Source} source
 */
export function embedView(playground, source) {
  const { t, context, layout: { embedPanel } } = playground;
  const guide = guides.get(context.host);
  return (guide || source.controls.includes("embed")) && context.course?.embed !== null
    && embedPanel.view(t, context, ({ currentEmbed }) => currentEmbed(playground, source, guide));
}
