// The view and the styles that every page has. The demo's and the cluster's are added to them.

import styles from "./css/views.css";
import { loadedStyles } from "./base/lazy.js";
import { Playground } from "./playground/playground.js";
import { readSource } from "./source/source.js";

/** @import { CreateView } from "./types.js" */

export const views = {
  styles,
  loadedStyles,
  /** @type {CreateView} */
  playground: async (context, call) => new Playground(context, await readSource(context, call)),
};
