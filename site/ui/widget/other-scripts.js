// The fold with the scripts or programs that were set aside, each to be opened or deleted.

import { Confirmation } from "../base/confirmation.js";
import { CODE, Disclosure, button, scroller } from "../base/controls.js";
import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {(script: string) => void} Action */

/**
 * Shows a script, with the button that opens it and any further ones.
 * @type {(t: Translate, offer: { title: string, script: string, open: Action }, more?: Child) =>
 *   Child}
 */
export function offerView(t, { title, script, open }, more) {
  return [scroller(title, h("pre", CODE, script)),
    h("p", { class: "row" },
      button(t("play.others.open"), () => open(script), { isSingle: true }), more)];
}

/**
 * The fold is at the foot of its card, so the first script's buttons may open out of view.
 * @param {HTMLElement} marker which is not in the document yet
 */
const reveal = (marker) => queueMicrotask(() => marker.scrollIntoView({ block: "nearest" }));

export class OtherScripts {
  #t;
  #fold;
  #deletion;

  /**
   * @param {Translate} t
   * @param {() => void} update redraws the owner
   */
  constructor(t, update) {
    this.#t = t;
    this.#fold = new Disclosure(update);
    this.#deletion = new Confirmation(t, update);
  }

  /**
   * Lists the newest first.
   * @param {string} title
   * @param {string[]} scripts oldest first
   * @param {{ open: Action, remove: Action }} actions
   */
  view(title, scripts, { open, remove }) {
    const t = this.#t;
    const offers = () => scripts.toReversed().map((script, index) => [
      offerView(t, { title, script, open },
        this.#deletion.trigger(script, t("play.others.delete"), { class: "tool" })),
      index === 0 && h("div", { mount: reveal }),
      this.#deletion.view(script, { question: t("confirm.delete.question"),
        answer: t("confirm.delete"), action: () => remove(script) }),
    ]);
    return scripts.length > 0 && this.#fold.render(title, offers, { class: "other-scripts" });
  }
}
