// klog-demo.mjs: the elements as a module.

import { startElements } from "./load/author-page.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element/element.js";
export { KlogQuoteElement } from "./element/quote-element.js";

startElements(import.meta.url);
