// The entry of the cluster view, which only the elements that have that view load.

import styles from "./cluster.css";
import { Cluster } from "./cluster.js";

/** @import { Playground } from "../playground/playground.js" */

export { styles };

export const cluster = {
  styles,
  create: (/** @type {Playground} */ playground) => new Cluster(playground),
};
