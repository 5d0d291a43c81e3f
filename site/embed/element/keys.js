// Shares the keyboard between an element's controls, a presentation and the page around them.

import { audienceTwinOf, speakerWindow } from "./speaker-view.js";

/** @import { KlogElement } from "../element.mjs" */

/** @type {Record<string, "next" | "back">} clickers send any of these pairs */
const MOVES = { "PageDown": "next", "ArrowRight": "next", "ArrowDown": "next", " ": "next",
  "PageUp": "back", "ArrowLeft": "back", "ArrowUp": "back" };
const FIELDS = "input:not([type=checkbox], [type=range]), select";

/** @type {Set<KlogElement>} */
const presenting = new Set();

/**
 * Reports whether the focused control has its own use for a key.
 * @param {KeyboardEvent} event
 */
function isTaken(event) {
  const { key = "", ctrlKey, metaKey } = event;
  const [target] = event.composedPath();
  if (!(target instanceof HTMLElement)) return false;
  if (key === "Tab" || key === "Escape" || ctrlKey || metaKey) return false;
  if (target.isContentEditable || target.matches("textarea")) return true;
  if (key.startsWith("Page")) return false;
  if (key === " " || key === "Enter") return target.matches("button, summary, input, select");
  return target.matches(/^(Arrow|Home|End)/.test(key)
    ? `${FIELDS}, [type=range], [role=toolbar] > *, .scroller` : FIELDS);
}

/**
 * Hides a key from the page if the focused control uses it. The page cannot see into the shadow
 * tree, so its shortcuts would fire too: Space on a button would turn a slide.
 * @param {Event} event
 */
export function isolateKey(event) {
  if (isTaken(/** @type {KeyboardEvent} */ (event))) event.stopPropagation();
}

/**
 * Returns the move that a key asks of a presentation, if any.
 * @param {KeyboardEvent} event
 */
export function moveOf(event) {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (altKey || ctrlKey || metaKey || isTaken(event)) return undefined;
  if (shiftKey) return key === " " ? "back" : undefined;
  return MOVES[key];
}

/**
 * Reports whether the audience sees an element, or its slide is on its way in.
 * @param {HTMLElement} host
 */
function isOnScreen(host) {
  if (host.closest("[hidden], [inert], [aria-hidden=true], .reveal.overview")) return false;
  if (host.checkVisibility?.({ visibilityProperty: true }) === false) return false;
  const isArriving = document.getAnimations().some((/** @type {any} */ animation) =>
    animation.transitionProperty === "transform"
      && animation.effect.target.contains(host)
      && animation.effect.getKeyframes().at(-1).transform === "none");
  const { x, y, width, height } = host.getBoundingClientRect();
  const root = /** @type {Document} */ (host.getRootNode());
  return isArriving || host.checkVisibility?.({ opacityProperty: true }) !== false
    && host.contains(root.elementFromPoint(x + width / 2, y + height / 2));
}

/**
 * Reports whether there was anywhere to go. In a speaker window, the audience's element decides.
 * @param {KlogElement} host
 * @param {"next" | "back"} move
 */
function makeMove(host, move) {
  const hasMoved = host[move]();
  return audienceTwinOf(host)?.[move]() ?? hasMoved;
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const move = moveOf(event);
  if (!move) return;
  const hosts = [...presenting].filter(isOnScreen);
  if (move === "back") hosts.reverse();
  // In full screen, the page behind must not scroll.
  if (hosts.some((host) => makeMove(host, move) || host === document.fullscreenElement)) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
}

/**
 * Offers an element the clicker's keys before the page, for as long as it has `present`.
 * @param {KlogElement} host
 */
export function updateClicker(host) {
  if (host.present && host.isConnected) presenting.add(host);
  else presenting.delete(host);
  for (const target of [window, speakerWindow()]) {
    if (presenting.size > 0) target?.addEventListener("keydown", onKey, true);
    else target?.removeEventListener("keydown", onKey, true);
  }
}
