// Keeps the stage and the current step together in an iframe. A frame as high as its content never
// scrolls, so the stage cannot stick. The steps scroll in a box of their own instead.

import styles from "./frame-steps.css";

/** Where the box ends. It is fixed: a frame cannot see the window, and its height follows ours. */
const HEIGHT = 708;
const GAP = 4;

/** @param {Element} element */
const boxOf = (element) => element.getBoundingClientRect();

/**
 * Shows the step that has last been played and, as far as it fits, the next.
 * @param {Element} list
 */
function follow(list) {
  const items = [...list.children];
  const played = items.findLast((item) =>
    item.querySelector("[data-status=done], [data-status=now], [data-status=loading]"));
  const next = played ? played.nextElementSibling ?? played : items[0];
  if (!next) return;
  const { top, bottom } = boxOf(list);
  const first = next.matches(".is-asking:focus-within") ? next : played ?? next;
  // For a guess, the words of the step before may go under its button, unless they explain a guess.
  const button = first.matches(".is-done:has(+ .is-asking)") && first.firstElementChild;
  const start = button ? boxOf(first).bottom - boxOf(button).height : boxOf(first).top - GAP;
  const least = Math.min(boxOf(first).top - GAP - top, 0);
  list.scrollTop += Math.min(Math.max(boxOf(next).bottom + GAP - bottom, least), start - top);
}

/** @param {Element} host a playground */
export function boxSteps(host) {
  const root = host.shadowRoot;
  if (!root?.adoptedStyleSheets) return;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  let height = HEIGHT;
  const steps = () => /** @type {HTMLElement | null} */ (root.querySelector(".lanes-box > .guide"));

  const fit = () => {
    const list = steps();
    if (!list) return;
    if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets.push(sheet);
    const room = Math.round(height - boxOf(list).top - window.scrollY);
    // eslint-disable-next-line no-restricted-properties -- a strict CSP allows the CSSOM
    list.style.setProperty("--steps-room", `${room}px`);
    follow(list);
  };
  new ResizeObserver(() => setTimeout(fit)).observe(host); // not at once, since it resizes the host
  new MutationObserver((changes) => {
    if (changes.some((each) => each.attributeName) || !steps()?.hasAttribute("style")) fit();
  }).observe(root, { subtree: true, childList: true, attributeFilter: ["data-status"] });

  // A frame that still scrolls when the reader presses something has a fixed height.
  host.addEventListener("click", () => {
    const { clientHeight, scrollHeight } = document.documentElement;
    height = scrollHeight > clientHeight + GAP ? Math.min(clientHeight, HEIGHT) : HEIGHT;
  }, true);
  // There, the box may have gone under the sticky stage.
  root.addEventListener("focusin", () => {
    const [list, stage] = [steps(), root.querySelector(".player-box")];
    if (!stage || !list?.querySelector(":focus-visible")) return;
    window.scrollBy(0, Math.min(boxOf(list).top - boxOf(stage).bottom, 0));
  });
}
