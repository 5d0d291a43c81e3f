// klog-demo.mjs: the elements as a module.

import { startElements } from "./author-page.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element.js";
export { KlogQuoteElement } from "./quote-element.js";

startElements(import.meta.url);
