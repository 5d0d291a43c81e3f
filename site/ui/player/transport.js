// Back, Play and Next.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { icon } from "../stage/marks.js";

/** @import { Player } from "./player.js" */

/**
 * A quiet button with an icon. A narrow player hides its label.
 * @param {string} iconName
 * @param {string} label
 * @param {() => unknown} action
 * @param {Parameters<typeof button>[2]} [props]
 */
export const tool = (iconName, label, action, props) =>
  button([icon(iconName, 20), h("span", null, label)], action,
    { class: "tool", "aria-label": label, ...props });

/** @param {Player} player */
export function transportButtons(player) {
  const { t, playhead, isPlaying, limits: { first, last } } = player;

  function playOrPause() {
    if (playhead.isPlaying) return player.pause();
    if (playhead.position < first || playhead.position >= last) playhead.moveTo(first);
    player.playTo(last);
  }

  function next() {
    if (playhead.isPlaying) playhead.moveTo(playhead.count);
    player.playTo(Math.min(last, Math.floor(playhead.position) + 1));
  }

  return [
    tool("back", t("player.back"), () => player.moveTo(playhead.count - 1),
      { disabled: playhead.position <= first }),
    tool(isPlaying ? "pause" : "play", t(isPlaying ? "player.pause" : "player.play"), playOrPause,
      { disabled: first === last }),
    tool("next", t("player.next"), next, { disabled: playhead.position >= last }),
  ];
}
