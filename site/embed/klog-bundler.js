// "kaen-log" for bundlers, which move scripts away from their files but follow import().

import { hostModule } from "virtual:host";

import { workerSource } from "../runtime/inline-engine.js";
import { compilePacked } from "../runtime/unpack.js";
import { load } from "./load/load.js";

/** @type {typeof import("./klog.mjs").loadKlog} */
export const loadKlog = (options) => load(options, {
  source: workerSource(hostModule),
  getModule: async () => compilePacked((await import("./klog-packed.mjs")).packed, "kaen-log"),
});
