// What an element shows before its view: the poster, and the author's content.

import { absolute } from "../../ui/base/attributes.js";
import { h } from "../../ui/base/dom.js";
import { isIncident, labelOf, slotted } from "../../ui/base/slots.js";

export class Poster {
  /** @param {() => void} update */
  constructor(update) {
    this.update = update;
    this.attribute = "";
    /** absolute; "" if there is none, or it failed to load */
    this.url = "";
    /** the course has written a still picture into the element */
    this.hasStill = false;
  }

  /**
   * Resolves each value once, because a router may change the page's URL under the element.
   * @param {HTMLElement} host
   */
  read(host) {
    this.hasStill = slotted(host, "still").length > 0;
    const href = host.getAttribute("poster")?.trim() ?? "";
    if (href === this.attribute) return;
    this.attribute = href;
    this.url = href && absolute(href);
  }

  /** @param {string} alt */
  view(alt) {
    if (this.hasStill) return h("slot", { name: "still" });
    const src = this.url;
    const onerror = () => {
      if (src === this.url) this.url = "";
      this.update();
    };
    return src !== "" && h("div", { class: "poster" }, h("img", { src, alt, onerror }));
  }
}

/**
 * An incident shows only its heading and its alert, because the rest would give its cause away.
 * @param {HTMLElement} host
 */
export const alertFallbackView = (host) => isIncident(host)
  && h("div", { part: "fallback" }, h("slot", { name: "heading" }), h("slot", { name: "alert" }));

/**
 * A guess's answer is bare text in its step, which no style of ours can reach. So steps with a
 * guess among them are listed by their labels, questions and choices.
 * @param {HTMLElement} host
 * @param {boolean} isShown
 */
export function fallbackView(host, isShown) {
  if (isIncident(host)) return null;
  const guess = isShown && host.querySelector("[slot=step] [slot=choice]")?.closest("[slot=step]");
  const item = (/** @type {Element} */ step) => h("li", null,
    h("b", null, labelOf(step)?.textContent ?? [...step.childNodes].map((node) => node.nodeValue)),
    slotted(step, "question").map(({ textContent }) => h("div", null, textContent)),
    h("ul", null, slotted(step, "choice").map(({ textContent }) => h("li", null, textContent))));
  return h("div", { part: "fallback", hidden: !isShown },
    h("slot", { name: "task" }),
    // Steps that are wrapped in a list go to the default slot.
    (!guess || guess.parentElement === host) && h("slot"),
    guess ? h("ol", null, slotted(host, "step").map(item)) : h("slot", { name: "step" }));
}
