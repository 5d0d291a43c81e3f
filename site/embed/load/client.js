// The engine's client: all that only a run needs.

import { hostModule } from "virtual:host";

import { createEngine } from "../../runtime/inline-engine.js";
import { compilePacked } from "../../runtime/unpack.js";

/** @import { InlineOptions } from "../../runtime/inline-engine.js" */

export const client = {
  /** An element's entry script lacks those for the engine's errors. */
  messages: __KLOG_MESSAGES__,
  /**
   * @param {Omit<InlineOptions, "hostModule">} options
   * @param {(() => Promise<string>) | null} loadPacked null to fetch the wasm module
   */
  createEngine: (options, loadPacked) => createEngine({ hostModule, ...options, ...loadPacked && {
    getModule: async () => compilePacked(await loadPacked(), options.files.packed) } }),
};
