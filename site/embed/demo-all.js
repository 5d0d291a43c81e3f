// klog-demo.all.js: the elements and the engine in one classic script.

import { startElements } from "./load/author-page.js";
import { currentScript } from "./element/element.js";
import { views } from "./klog-cluster.mjs";
import { packed } from "./klog-packed.mjs";
import { quote } from "./klog-quote.mjs";

startElements(currentScript().url, {
  loadViews: async () => views,
  loadQuote: async () => quote,
  loadPacked: async () => packed,
});
