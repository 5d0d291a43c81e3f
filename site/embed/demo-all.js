// klog-demo.all.js: the elements and the engine in one classic script.

import { currentScript, start } from "./element.js";
import { views } from "./klog-cluster.mjs";
import { packed } from "./klog-packed.mjs";

start(currentScript().url, { loadViews: async () => views, loadPacked: async () => packed });
