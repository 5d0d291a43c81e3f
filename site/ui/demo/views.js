// Adds the view of a demo, with its styles, to the elements' views.

import styles from "../css/output.css";
import { Demo } from "./demo.js";

/** @import { Context } from "../types.js" */

/**
 * @template {{ styles: string }} Views
 * @param {Views} views
 */
export const withDemo = (views) => ({ ...views, styles: views.styles + styles,
  demo: (/** @type {Context} */ context) => new Demo(context) });
