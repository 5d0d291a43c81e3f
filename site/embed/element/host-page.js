// Keeps an element working inside somebody else's page: under a strict CSP, in a slide deck, and
// under a router that swaps pages in.

/** Below this height, the element is more likely collapsed than clipped. */
const MIN_HEIGHT = 150;

/** How far from the window an element may be. */
const MARGINS = { near: "100%", inView: "0px" };

/** @type {WeakMap<Document, Map<string, CSSStyleSheet>>} */
const sheets = new WeakMap();

/**
 * Adopts style sheets, because a strict CSP drops style elements.
 * @param {ShadowRoot | Document} root
 * @param {string[]} texts
 */
export function adoptStyles(root, texts) {
  const ownerDocument = root.ownerDocument ?? root;
  const known = sheets.get(ownerDocument) ?? new Map();
  sheets.set(ownerDocument, known);
  try {
    root.adoptedStyleSheets = texts.map((text) => {
      if (!known.has(text)) {
        known.set(text, new (ownerDocument.defaultView ?? window).CSSStyleSheet());
        known.get(text).replaceSync(text);
      }
      return known.get(text);
    });
  } catch { /* an old browser shows it unstyled */ }
}

/**
 * Returns the height that an element has before an ancestor that cannot scroll cuts it off, as a
 * slide does; Infinity if it is not cut off.
 * @param {HTMLElement} host
 * @param {number} height that it needs
 */
export function availableHeight(host, height) {
  const box = host.getBoundingClientRect();
  const scale = box.width / host.offsetWidth || 1;
  let room = Infinity;
  for (let parent = host.parentElement; parent; parent = parent.parentElement) {
    const { overflowY } = getComputedStyle(parent);
    if (overflowY === "visible") continue;
    if (overflowY !== "hidden" && overflowY !== "clip") break;
    // On the body and the root, it usually locks the window for a dialog.
    if (parent === document.body || parent === document.documentElement) break;
    room = Math.min(room, (parent.getBoundingClientRect().bottom - box.top) / scale);
  }
  return room >= MIN_HEIGHT && room < height - 1 ? Math.floor(room) - 4 : Infinity;
}

/**
 * Returns the space in pixels that the page's margins put above an element, or above the paragraph
 * that it begins. Margins that touch collapse into the largest.
 * @param {Element} host
 */
export function marginAbove(host) {
  const parent = host.parentElement;
  const outer = !host.previousElementSibling && parent?.localName === "p" ? parent : host;
  /** @type {(element: Element | null, side: "marginTop" | "marginBottom") => number} */
  const margin = (element, side) => element && parseFloat(getComputedStyle(element)[side]) || 0;
  return Math.max(margin(host, "marginTop"), margin(outer, "marginTop"),
    margin(outer.previousElementSibling, "marginBottom"));
}

/**
 * Calls back when an element comes into view or an ancestor's transition ends. A slide has its
 * final position only then.
 * @param {HTMLElement} host
 * @param {() => void} callback
 */
export function onShown(host, callback) {
  const onEnd = (/** @type {Event} */ { target }) =>
    void (/** @type {Node} */ (target).contains(host) && callback());
  new IntersectionObserver((entries) => {
    if (!entries.at(-1)?.isIntersecting) return window.removeEventListener("transitionend", onEnd);
    window.addEventListener("transitionend", onEnd);
    callback();
  }, { threshold: [0, 1] }).observe(host);
}

/**
 * Calls back once, when an element is in a place. Disconnect the result to stop waiting.
 * @param {HTMLElement} host
 * @param {keyof typeof MARGINS} place
 * @param {() => unknown} callback
 */
export function whenIn(host, place, callback) {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    callback();
  }, { rootMargin: MARGINS[place] });
  observer.observe(host);
  return observer;
}

/**
 * Undoes the replacement of a scenario's script element. To run the scripts of a page that it has
 * swapped in, MkDocs Material replaces each with a copy, which has neither its type nor its slot.
 * @param {MutationRecord} change
 */
export function restoreScenario({ removedNodes: [old], addedNodes: [copy] }) {
  if (old instanceof HTMLScriptElement && old.matches("[type='text/klog'], [slot]")
    && copy instanceof HTMLScriptElement && !copy.hasAttributes()) copy.replaceWith(old);
}
