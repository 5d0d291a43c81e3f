// Adds the cluster view to the elements' views. Only entry scripts import this folder, so that a
// page without the view does not download it.

import { cluster } from "./index.js";
import windowStyles from "./window.css";
import { WindowLayout } from "./window.js";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { ...cluster, WindowLayout },
  styles: views.styles + cluster.styles + windowStyles });
