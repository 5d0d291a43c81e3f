// The entry of the cluster view, which only the elements that have that view load.

import styles from "./cluster.css";

/** @import { Playground } from "../playground/playground.js" */

export class Cluster {
  /** @param {Playground} playground */
  constructor(playground) {
    this.player = playground.player;
  }
}

export const cluster = {
  styles,
  create: (/** @type {Playground} */ playground) => new Cluster(playground),
};
