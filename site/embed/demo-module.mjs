// klog-demo.mjs: the elements as a module.

import { start } from "./element.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element.js";

start(import.meta.url);
