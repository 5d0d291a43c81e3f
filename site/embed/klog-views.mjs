// What the elements load on demand: their views, and the engine's client.

import { hostModule } from "virtual:host";

import { createEngine } from "../runtime/inline-engine.js";
import { compilePacked } from "../runtime/unpack.js";
import styles from "../ui/css/views.css";
import { Demo } from "../ui/demo/demo.js";
import { Playground } from "../ui/playground/playground.js";

/** @import { InlineOptions } from "../runtime/inline-engine.js" */
/** @import { Context, View } from "../ui/types.js" */

export const views = {
  styles,
  /** @type {(context: Context) => View} */
  demo: (context) => new Demo(context),
  /** @type {(context: Context) => View} */
  playground: (context) => new Playground(context),
  /**
   * @param {Omit<InlineOptions, "hostModule">} options
   * @param {(() => Promise<string>) | null} loadPacked null to fetch the wasm module
   */
  createEngine: (options, loadPacked) => createEngine({ hostModule, ...options, ...loadPacked && {
    getModule: async () => compilePacked(await loadPacked(), options.files.packed) } }),
};
