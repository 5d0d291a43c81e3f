// Adds the cluster view, its evidence and the playground page's layout to the elements' views.

import { Cluster, styles } from "./cluster/index.js";
import { Evidence, styles as evidenceStyles } from "./evidence/index.js";
import { WindowLayout } from "./playground/window-layout.js";
import windowStyles from "./playground/window.css";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { Cluster, WindowLayout, Evidence },
  styles: views.styles + styles + evidenceStyles + windowStyles });
