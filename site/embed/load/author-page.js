// Starts the elements in an author's page. The course has no quotes, and loads a demo's card with
// its view, so it leaves both out of the script that all of its pages load.

import { DemoCard } from "../element/demo-card.js";
import { start } from "../element/element.js";
import { defineQuote } from "../element/quote-element.js";

/** @type {typeof start} */
export function startElements(location, options) {
  start(location, { ...options, DemoCard });
  defineQuote();
}
