// The button that presents one of the course's elements on the whole screen.

import { tool } from "../player/transport.js";

/** @import { Context, Translate } from "../types.js" */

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
