// A box that the player redraws by itself, without rendering the element around it.

import { h, render } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */

/** @type {Set<Surface>} those that wait to be measured */
const pending = new Set();

/**
 * Measures a surface before the next paint. All sizes are read before anything is drawn, because
 * a read after a change makes the browser lay out the page again.
 * @param {Surface} surface
 */
export function measureSoon(surface) {
  if (pending.size === 0) queueMicrotask(measurePending);
  pending.add(surface);
}

function measurePending() {
  const sizes = [...pending].map((surface) => {
    const { clientWidth = 0, clientHeight = 0 } = surface.element ?? {};
    return { surface, clientWidth, clientHeight };
  });
  pending.clear();
  for (const { surface, clientWidth, clientHeight } of sizes) {
    surface.resize(clientWidth, clientHeight);
  }
}

/** The width of A4 or Letter inside the usual margins. CSS scales a drawing to the real one. */
export const PAPER_WIDTH = 720;

/** @type {Set<WeakRef<Surface>>} those that have a drawing for paper */
const printable = new Set();
const print = globalThis.matchMedia?.("print");
let isPrinting = print?.matches;

/**
 * No observer reports the paper's size in time, and a drawing for the window may not suit it.
 * @param {boolean} value
 */
function setPrinting(value) {
  if (value === isPrinting) return;
  isPrinting = value;
  for (const each of printable) {
    if (each.deref()) each.deref()?.draw();
    else printable.delete(each);
  }
}

if (print) {
  window.addEventListener("beforeprint", () => setPrinting(true));
  window.addEventListener("afterprint", () => setPrinting(false));
  print.addEventListener("change", ({ matches }) => setPrinting(matches));
}

export class Surface {
  /**
   * @param {Record<string, unknown>} props
   * @param {(width: number, height: number) => Child} content the size is 0 until it is known
   * @param {() => Child} [paper] takes its place while the page is printed
   */
  constructor(props, content, paper) {
    if (print && paper) printable.add(new WeakRef(this));
    this.paper = paper;
    this.props = props;
    this.content = content;
    /** @type {HTMLElement | null} */
    this.element = null;
    this.width = 0;
    this.height = 0;
    /** @private @type {ResizeObserver | undefined} */
    this.observer = undefined;
  }

  get isDisplayed() {
    return Boolean(this.element?.clientWidth);
  }

  /** @param {Record<string, unknown>} [props] */
  view(props) {
    const mount = (/** @type {HTMLElement} */ element) => {
      this.element = element;
      this.#drawIn(element);
      // Drawing inside the observer's callback could resize what other observers have just seen.
      this.observer ??= new ResizeObserver(() => requestAnimationFrame(() => measureSoon(this)));
      this.observer.disconnect();
      this.observer.observe(element);
      measureSoon(this);
    };
    return h("div", { ...this.props, ...props, key: this, mount });
  }

  /** Does nothing while the widget does not show this surface. */
  draw() {
    const { element } = this;
    const isShown = element && (element.isConnected || "host" in element.getRootNode());
    if (isShown) this.#drawIn(element);
  }

  /** @param {HTMLElement} element */
  #drawIn(element) {
    render(element, isPrinting && this.paper?.() || this.content(this.width, this.height));
  }

  /**
   * Draws again if the size is new. A hidden surface has no width, and keeps its picture.
   * @param {number} width
   * @param {number} height
   */
  resize(width, height) {
    if (!width || (width === this.width && height === this.height)) return;
    this.width = width;
    this.height = height;
    this.draw();
  }
}
