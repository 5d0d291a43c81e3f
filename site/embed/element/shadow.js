// An element's shadow root, with its style sheets and its custom state.

import { adoptStyles } from "./host-page.js";
import { isolateKey } from "./keys.js";

export class Shadow {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.root = host.attachShadow({ mode: "open" });
    /** @private */
    this.states = host.attachInternals?.().states;
    /** @private @type {string[]} the style sheets that the root has adopted */
    this.styles = [];
    // Slide decks would take a drag on a slider or a scroller for a swipe.
    for (const type of ["keydown", "keypress", "keyup", "pointerdown", "touchstart"]) {
      this.root.addEventListener(type, (event) => {
        if (!this.root.contains(/** @type {Node} */ (event.target))) return; // the author's content
        if (type.startsWith("key")) isolateKey(event);
        else event.stopPropagation();
      }, { passive: true });
    }
  }

  /** @param {string} state for selectors such as :state(same) */
  setState(state) {
    try {
      if (this.states?.has(state)) return; // any change restyles the whole element
      this.states?.clear();
      this.states?.add(state);
    } catch { /* old browsers have no custom states */ }
  }

  /** @param {string[]} styles */
  setStyles(styles) {
    if (styles.every((text, i) => text === this.styles[i])) return;
    this.styles = styles;
    adoptStyles(this.root, styles);
  }

  /** An element loses its style sheets when it moves to another document. */
  forgetStyles() {
    this.styles = [];
  }
}
