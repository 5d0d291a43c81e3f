// Keeps "Embed this" in step with a playground's script, which only the engine can parse.

import { embedOf, outlinesOf, scriptsOf } from "./lesson.js";

/** @import { Playground } from "../playground/playground.js" */
/** @import { Source } from "../source/source.js" */
/** @import { CourseGuide, Outlines } from "./lesson.js" */

/**
 * The scripts that each playground has last asked about, and the engine's last answer.
 * @type {WeakMap<Playground, { asked: string, outlines: Outlines | undefined }>}
 */
const requests = new WeakMap();

/**
 * Returns what to embed. After a change of the script, it asks the engine, and redraws the
 * playground when the answer arrives. It never starts the engine, so the panel works without one.
 * @param {Playground} playground
 * @param {Source} source
 * @param {CourseGuide} [guide]
 */
export function currentEmbed(playground, source, guide) {
  const { context, script } = playground;
  const engine = context.runningEngine();
  const scripts = scriptsOf(source, script, guide);
  const asked = JSON.stringify(scripts);
  const last = requests.get(playground);
  if (asked === last?.asked) return embedOf(source, playground, guide, last.outlines);
  if (!engine) return embedOf(source, playground, guide);

  // The last answer stays in use meanwhile, so that the code does not flicker with each key.
  const request = { asked, outlines: last?.outlines };
  requests.set(playground, request);
  // A failure needs no message, because the code is valid without an answer.
  void outlinesOf(engine, scripts).catch(() => undefined).then((outlines) => {
    request.outlines = outlines;
    context.update();
  });
  return embedOf(source, playground, guide, request.outlines);
}
