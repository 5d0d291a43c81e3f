// The menu beside Run.

import { h } from "../base/dom.js";

/**
 * @param {import("../types.js").Translate} t
 * @param {number[]} speeds
 * @param {number} current
 * @param {(speed: number) => void} set
 */
export function speedMenu(t, speeds, current, set) {
  const onchange = (/** @type {any} */ { target }) => set(Number(target.value));
  // Setting the menu's value on each frame would disturb it while it is open.
  const options = speeds.map((speed) =>
    h("option", { value: String(speed), selected: speed === current }, `${speed}×`));
  return h("select", { "class": "run-speed", "aria-label": t("player.speed"), onchange }, options);
}
