// The layout of an element with `present`: the player, and one step under it.

import { h } from "../base/dom.js";
import { tool } from "../player/transport.js";
import { fullScreenButton } from "./full-screen-button.js";

export { default as styles } from "../css/slide.css";

/** @import { Child } from "../base/dom.js" */
/** @import { Context, Translate, Walk } from "../types.js" */

/**
 * @param {Translate} t
 * @param {Context} context
 * @param {object} parts
 * @param {Walk | null} parts.walk
 * @param {Child} parts.player
 * @param {Child} [parts.intro] shown before the first step
 * @param {Child} [parts.side] an exercise's task and buttons
 */
export function slideFrame(t, context, { walk, player, intro, side }) {
  const { host } = context;
  const { step = 0, count = 0, hasNext = true } = walk ?? {};
  return h("div", { class: side ? "boxes slide with-side" : "boxes slide" },
    side && h("div", { class: "slide-side" }, side),
    h("div", { class: "slide-player" }, player),
    h("div", { class: "slide-foot" },
      h("div", { "class": "slide-step", "aria-live": "polite", "tabindex": 0 },
        h("div", { "class": "slide-intro", "data-shown": step === 0 }, intro,
          hasNext && h("p", { class: "slide-keys" }, t("player.keys"))),
        walk?.view()),
      h("div", { class: "slide-buttons" },
        tool("back", t("player.previous-step"), () => host.back(), { disabled: step === 0 }),
        h("span", null, count > 0 && `${step} / ${count}`),
        tool("next", t("player.next-step"), () => host.next(),
          { class: "tool next-step", disabled: !hasNext }),
        fullScreenButton(t, context))));
}
