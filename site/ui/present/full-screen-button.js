// The button that presents one of the course's elements on the whole screen.

import { tool } from "../player/transport.js";

/** @import { KlogElement } from "../../embed/element.mjs" */
/** @import { Context, Translate } from "../types.js" */

/**
 * @param {Translate} t
 * @param {Pick<Context, "course"> & { host: HTMLElement }} context
 */
export function fullScreenButton(t, { course, host: element }) {
  if (!course || !document.fullscreenEnabled) return null;
  const host = /** @type {KlogElement} */ (element); // the course has no quotes
  const name = host.present ? "exit-full-screen" : "full-screen";
  const label = t(`player.${name}`);
  return tool(name, label, () => course.toggleFullScreen(host),
    { class: "tool full-screen", title: label });
}
