// Lets the speaker window of reveal.js step through a lesson. That window shows a copy of the deck
// in a frame, and tells the real deck only which slide the copy is on. So the elements in the copy
// listen to the speaker window's keys, and move their twins in the real deck. Nothing goes the
// other way, so after a press in the audience's window the copy may show another step.

/** @import { KlogElement } from "../element.mjs" */

/**
 * Returns the speaker window, if this page is its preview of the current slide.
 * @returns {Window | undefined}
 */
export function speakerWindow() {
  const query = new URLSearchParams(location.search);
  // The preview of the upcoming slide is a receiver too, but posts no events.
  if (!query.has("receiver") || !query.has("postMessageEvents")) return undefined;
  // There is no frameElement across origins, and each file on a disk has an origin of its own.
  return window.frameElement ? window.parent : undefined;
}

/**
 * Returns the element that the audience sees, if this one is its copy in the speaker window.
 * @param {KlogElement} host
 * @returns {KlogElement | undefined}
 */
export function audienceTwinOf(host) {
  const deck = speakerWindow()?.opener;
  if (!deck) return undefined;
  const index = [...document.querySelectorAll(host.localName)].indexOf(host);
  try {
    return deck.document.querySelectorAll(host.localName)[index];
  } catch { // that window has gone on to another site
    return undefined;
  }
}
