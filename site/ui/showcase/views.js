// The views of the front page's running cluster.

import { cluster } from "../cluster/index.js";
import { Showcase } from "./showcase.js";
import styles from "./showcase.css";

/** @import { Views } from "../../embed/session.js" */

/** @type {(views: Views) => Views} */
export const withShowcase = (views) => ({
  ...views,
  playground: (context) => new Showcase(context),
  // The playground adds the cluster view itself, and its styles with it. These must come later.
  loadedStyles: () => [...views.loadedStyles(), cluster.styles, styles],
});
