// klog.mjs: the engine without an element. It finds its files beside itself.

import { load } from "./load/load.js";

/** @type {typeof import("./klog.mjs").loadKlog} */
export const loadKlog = (options) => load(options);
