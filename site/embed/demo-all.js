// klog-demo.all.js: the elements and the engine in one classic script.

import { currentScript, start } from "./element.js";
import { views } from "./klog-cluster.mjs";
import { packed } from "./klog-packed.mjs";
import { quote } from "./klog-quote.mjs";
import { defineQuote } from "./quote-element.js";

start(currentScript().url, {
  loadViews: async () => views,
  loadQuote: async () => quote,
  loadPacked: async () => packed,
});
defineQuote();
