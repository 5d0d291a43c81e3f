// Adds the cluster view to the elements' views. Only entry scripts import this folder, so that a
// page without the view does not download it.

import { cluster } from "./index.js";

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withCluster = (views) =>
  ({ ...views, cluster, styles: views.styles + cluster.styles });
