// The ways into presenting: the full-screen button, and the slide, which is loaded on demand.

import { Lazy } from "../lazy.js";
import { tool } from "../player/transport.js";

/** @import { Context, Translate } from "../types.js" */

export const lazySlide = new Lazy(() => import("./slide-frame.js"));

/**
 * @param {Translate} t
 * @param {Context} context
 */
export function fullScreenButton(t, { host, course }) {
  const name = host.present ? "exit-full-screen" : "full-screen";
  const label = t(host.present ? "player.exit-full-screen" : "player.full-screen");
  return course && document.fullscreenEnabled && tool(name, label,
    () => course.toggleFullScreen(host), { class: "tool full-screen", title: label });
}

/**
 * @param {Translate} t
 * @param {Context} context
 * @param {Parameters<typeof import("./slide-frame.js").slideFrame>[2]} parts
 */
export const slide = (t, context, parts) =>
  lazySlide.view(t, context.update, ({ slideFrame }) => slideFrame(t, context, parts));
