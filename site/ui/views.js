// The elements' views, and their styles.

import styles from "./css/views.css";
import { Demo } from "./demo/demo.js";
import { loadedStyles } from "./lazy.js";
import { Playground } from "./playground/playground.js";

/** @import { Context, View } from "./types.js" */

export const views = {
  styles,
  loadedStyles,
  /** @type {(context: Context) => View} */
  demo: (context) => new Demo(context),
  /** @type {(context: Context) => View} */
  playground: (context) => new Playground(context),
};
