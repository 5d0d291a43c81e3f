// klog-demo.all.js: the elements and the engine in one classic script.

import { currentScript, start } from "./element.js";
import { packed } from "./klog-packed.mjs";
import { views } from "./klog-views.mjs";

start(currentScript().url, { loadViews: async () => views, loadPacked: async () => packed });
