// klog-demo.mjs: the elements as a module.

import { start } from "./element.js";
import { defineQuote } from "./quote-element.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element.js";
export { KlogQuoteElement } from "./quote-element.js";

start(import.meta.url);
defineQuote();
