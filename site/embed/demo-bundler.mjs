// "kaen-log/element" for bundlers, which move scripts away from their files but follow import().

import { importFailed } from "../ui/base/reload.js";
import { startElements } from "./load/author-page.js";

export { KlogDemoElement, KlogPlaygroundElement, define } from "./element/element.js";
export { KlogQuoteElement } from "./element/quote-element.js";

startElements(globalThis.document?.baseURI, {
  loadViews: async () => (await import("./klog-views.mjs").catch(importFailed)).views,
  loadCluster: async () => (await import("./klog-cluster.mjs").catch(importFailed)).views,
  loadPacked: async () => (await import("./klog-packed.mjs").catch(importFailed)).packed,
  loadQuote: async () => (await import("./klog-quote.mjs").catch(importFailed)).quote,
  loadPackedDemos: async () => (await import("./klog-demos-packed.mjs").catch(importFailed)).packed,
});
