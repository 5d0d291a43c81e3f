// Adds the cluster view to the elements' views. Only entry scripts import this folder, so that a
// page without the view does not download it.

import { layoutOf } from "../frame.js";
import { cluster } from "./index.js";
import showcaseStyles from "./showcase.css";
import { Showcase } from "./showcase.js";
import windowStyles from "./window.css";
import { WindowLayout } from "./window.js";

/**
 * @template {{ styles: string, playground: (context: any) => any }} Views
 * @param {Views} views
 */
export const withCluster = (views) => ({ ...views, cluster: { ...cluster, WindowLayout },
  playground: (/** @type {any} */ context) =>
    layoutOf(context.host) === "showcase" ? new Showcase(context) : views.playground(context),
  styles: views.styles + cluster.styles + windowStyles + showcaseStyles });
