// The views of the front page's running cluster.

import { readSource } from "../source/source.js";
import { Showcase } from "./showcase.js";
import styles from "./showcase.css";

/** @import { Views } from "../../embed/load/session.js" */

/** @type {(views: Views) => Views} */
export const withShowcase = (views) => ({
  ...views,
  playground: async (context, call) => new Showcase(context, await readSource(context, call)),
  loadedStyles: () => [...views.loadedStyles(), styles],
});
