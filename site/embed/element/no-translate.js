// Keeps a browser's translator away from the text that the elements read as commands or as output.
// It rewrites the page in place, so the author's text could not be read afterwards.

/** The children of a playground that hold its starting script, and its other scripts and output. */
const START = "pre:not([slot], [slot] *), [type='text/klog']:not([slot])";
const PARTS = "[slot=setup], [slot=goal], [slot=solution], [slot=expected]";
/** A block, and the copy buttons that a quote knows by their label. */
const QUOTED = "pre, [class*=copy i], [class*=clipboard i]";

/** @param {Element} element */
const protect = (element) => element.setAttribute("translate", "no");

/**
 * Protects a playground's scripts. Its task, hints and other prose can still be translated.
 * @param {HTMLElement} host
 */
export function protectScripts(host) {
  host.querySelectorAll(`${START}, ${PARTS}`).forEach(protect);
  const hasText = [...host.childNodes].some((node) => node instanceof Text && node.data.trim());
  const hasOtherScript = host.matches("[script], [src], [preset]") || host.querySelector(START);
  if (hasText && !hasOtherScript) protect(host); // its own text is the script
}

/**
 * Protects the block before a quote, and each block that takes its place, as in Docusaurus's
 * hydration. Disconnect the result to end that.
 * @param {HTMLElement} host
 */
export function protectBlock(host) {
  const paragraph = host.parentElement?.localName === "p" ? host.parentElement : null;
  const update = () => {
    const block = blockBefore(host) ?? (paragraph && blockBefore(paragraph));
    if (block?.localName === "pre") protect(block);
    else block?.querySelectorAll(QUOTED).forEach(protect);
  };
  update();
  const observer = new MutationObserver(update);
  const parent = (paragraph ?? host).parentNode;
  if (parent) observer.observe(parent, { childList: true });
  return observer;
}

/**
 * Returns the nearest sibling before an element that is a <pre> or has one. Whether a quote may
 * follow that block is for findBlock to say, whose script is loaded only for a run.
 * @param {Element} element
 */
function blockBefore(element) {
  let sibling = element.previousElementSibling;
  while (sibling && sibling.localName !== "pre" && !sibling.querySelector("pre")) {
    sibling = sibling.previousElementSibling;
  }
  return sibling;
}
