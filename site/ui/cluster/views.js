// Adds the cluster view, its evidence and the playground page's layout to the elements' views.

import { Evidence, styles as evidenceStyles } from "../evidence/index.js";
import { cluster } from "./index.js";
import windowStyles from "./window.css";
import { WindowLayout } from "./window.js";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { ...cluster, WindowLayout, Evidence },
  styles: views.styles + cluster.styles + evidenceStyles + windowStyles });
