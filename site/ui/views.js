// The view and the styles that every page has. The demo's and the cluster's are added to them.

import styles from "./css/views.css";
import { loadedStyles } from "./lazy.js";
import { Playground } from "./playground/playground.js";

/** @import { Context, View } from "./types.js" */

export const views = {
  styles,
  loadedStyles,
  /** @type {(context: Context) => View} */
  playground: (context) => new Playground(context),
};
