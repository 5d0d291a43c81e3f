// The entry of the cluster view, which only the elements that have that view load.

export { default as styles } from "./cluster.css";
export { Cluster } from "./cluster.js";
export { Runner } from "./runner.js";
