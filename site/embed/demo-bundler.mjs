// "kaen-log/element" for bundlers, which move scripts away from their files but follow import().

import { importFailed } from "../ui/reload.js";
import { start } from "./element.js";
import { defineQuote } from "./quote-element.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element.js";
export { KlogQuoteElement } from "./quote-element.js";

start(globalThis.document?.baseURI, {
  loadViews: async () => (await import("./klog-views.mjs").catch(importFailed)).views,
  loadCluster: async () => (await import("./klog-cluster.mjs").catch(importFailed)).views,
  loadPacked: async () => (await import("./klog-packed.mjs").catch(importFailed)).packed,
  loadQuote: async () => (await import("./klog-quote.mjs").catch(importFailed)).quote,
  loadPackedDemos: async () => (await import("./klog-demos-packed.mjs").catch(importFailed)).packed,
});
defineQuote();
