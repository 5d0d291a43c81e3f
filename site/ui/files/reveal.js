// Keeps the current item of a small scrolling box in view, without scrolling the page.

import { h } from "../base/dom.js";

/**
 * A marker for the inside of an item. It scrolls the item's box when it is first drawn, and
 * whenever its key changes.
 * @param {string | number} key
 */
export const revealMarker = (key) => h("i", { key, mount: revealLater });

/** @param {HTMLElement} marker which is not in the page yet */
const revealLater = (marker) => queueMicrotask(() => {
  const box = marker.closest(".files-box");
  const item = marker.closest("button, [role=option]");
  if (!box || !(item instanceof HTMLElement)) return;
  // The keyboard's focus follows the selection among buttons.
  if (box.querySelector("button:focus")) item.focus({ preventScroll: true });
  const padding = 3;
  const highest = item.offsetTop - padding;
  const lowest = item.offsetTop + item.offsetHeight + padding - box.clientHeight;
  box.scrollTop = Math.min(Math.max(box.scrollTop, lowest), highest);
});
