// Adds the cluster view, its evidence and the playground page's layout to the elements' views.

import { cluster } from "./cluster/index.js";
import { Evidence, styles as evidenceStyles } from "./evidence/index.js";
import { WindowLayout } from "./playground/window-layout.js";
import windowStyles from "./playground/window.css";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { ...cluster, WindowLayout, Evidence },
  styles: views.styles + cluster.styles + evidenceStyles + windowStyles });
