// Keeps an element working inside somebody else's page: under a strict CSP, in a slide deck, and
// after a Markdown processor.

/** Below this height, the element is more likely collapsed than clipped. */
const MIN_HEIGHT = 150;

/** @type {WeakMap<Document, Map<string, CSSStyleSheet>>} */
const sheets = new WeakMap();

/**
 * Adopts style sheets, because a strict CSP drops style elements.
 * @param {ShadowRoot} root
 * @param {string[]} texts
 */
export function adoptStyles(root, texts) {
  const { ownerDocument } = root;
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
 * Hides a key from the page if the focused control uses it. The page cannot see into the shadow
 * tree, so its shortcuts would fire too: Space on a button would turn a slide.
 * @param {Event} event
 */
export function keepKey(event) {
  const { key, target, ctrlKey, metaKey } = /** @type {KeyboardEvent} */ (event);
  if (key === "Tab" || key === "Escape" || ctrlKey || metaKey) return;
  if (/** @type {Element} */ (target).matches("input, textarea, select")
    || /^( |Enter|Arrow.*|Home|End|Page.*)$/.test(key)) event.stopPropagation();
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
 * Moves back the content that the HTML parser pushed out of an element. Markdown processors wrap
 * an unknown tag in a paragraph, which the first block inside it then closes. That leaves the
 * element empty at the end of a paragraph, then its content, then an empty paragraph.
 * @param {HTMLElement} host
 */
export function reclaimContent(host) {
  const parent = host.parentElement;
  if (parent?.localName !== "p" || parent.lastChild !== host || host.firstElementChild) return;
  const content = [];
  for (let node = parent.nextSibling; node; node = node.nextSibling) {
    if (node instanceof Element) {
      if (node.matches("h1, h2, h3") || node.querySelector("klog-demo, klog-playground")) return;
      if (node.localName === "p" && !node.firstChild) return host.append(...content);
    }
    content.push(node);
  }
}
