// Adds the cluster view and the playground page's layout to the elements' views.

import { cluster } from "./index.js";
import windowStyles from "./window.css";
import { WindowLayout } from "./window.js";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { ...cluster, WindowLayout },
  styles: views.styles + cluster.styles + windowStyles });
