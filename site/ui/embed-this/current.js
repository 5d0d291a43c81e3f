// Keeps "Embed this" in step with a playground's script, which only the engine can parse.

import { embedOf, outlinesOf, scriptsOf } from "./lesson.js";

/** @import { Source } from "../source/source.js" */
/** @import { Context } from "../types.js" */
/** @import { CourseGuide, Current, Outlines } from "./lesson.js" */

/**
 * The scripts that each playground has last asked about, and the engine's last answer.
 * @type {WeakMap<Current, { asked: string, outlines: Outlines | undefined }>}
 */
const requests = new WeakMap();

/**
 * Returns what to embed. After a change of the script, it asks the engine, and redraws the
 * playground when the answer arrives. It never starts the engine, so the panel works without one.
 * @param {Pick<Context, "runningEngine" | "update">} context
 * @param {Current} session
 * @param {Source} source
 * @param {CourseGuide} [guide]
 */
export function currentEmbed(context, session, source, guide) {
  const engine = context.runningEngine();
  const scripts = scriptsOf(source, session.script, guide);
  const asked = JSON.stringify(scripts);
  const last = requests.get(session);
  if (asked === last?.asked) return embedOf(source, session, guide, last.outlines);
  if (!engine) return embedOf(source, session, guide);

  // The last answer stays in use meanwhile, so that the code does not flicker with each key.
  const request = { asked, outlines: last?.outlines };
  requests.set(session, request);
  // A failure needs no message, because the code is valid without an answer.
  void outlinesOf(engine, scripts).catch(() => undefined).then((outlines) => {
    request.outlines = outlines;
    context.update();
  });
  return embedOf(source, session, guide, request.outlines);
}
