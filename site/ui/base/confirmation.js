// Asks before a press deletes something that Undo cannot bring back.

import { button } from "./controls.js";
import { h } from "./dom.js";

/** @import { Child } from "./dom.js" */
/** @import { Translate } from "../types.js" */

/**
 * The question appears below the button that asks it, so a double-click cannot answer it. One
 * instance serves a list of subjects, and asks about one at a time.
 */
export class Confirmation {
  #t;
  #update;
  /** @type {{ subject: string, trigger: HTMLElement } | null} */
  #asked = null;

  /**
   * @param {Translate} t
   * @param {() => void} update redraws the owner
   */
  constructor(t, update) {
    this.#t = t;
    this.#update = update;
  }

  /**
   * The button that asks.
   * @type {(subject: string, label: string, props?: object) => Child}
   */
  trigger(subject, label, props) {
    const onclick = (/** @type {{ currentTarget: HTMLElement }} */ { currentTarget }) => {
      this.#asked = { subject, trigger: currentTarget };
      this.#update();
    };
    return h("button", { type: "button", onclick, ...props }, label);
  }

  /**
   * The question, while it is asked.
   * @param {string} subject
   * @param {object} options
   * @param {string} options.question
   * @param {string} options.answer the label of the button that deletes
   * @param {() => unknown} options.action
   * @param {Child} [options.offer] a button that keeps a copy first
   */
  view(subject, { question, answer, action, offer }) {
    if (this.#asked?.subject !== subject) return null;
    const { trigger } = this.#asked;
    const close = () => {
      this.#asked = null;
      trigger.focus();
      this.#update();
    };
    const confirm = () => {
      void action();
      close();
    };
    return h("div", { class: "alert row", role: "group", "aria-label": answer },
      h("p", { tabindex: -1, mount: reveal }, question),
      h("p", { class: "row" }, offer, button(answer, confirm, { isSingle: true }),
        button(this.#t("confirm.cancel"), close, { isSingle: true })));
  }
}

/** @param {HTMLElement} question which is not in the document yet */
function reveal(question) {
  queueMicrotask(() => {
    question.focus({ preventScroll: true });
    question.parentElement?.scrollIntoView({ block: "nearest" });
  });
}
