// The entry of the evidence tabs, which only incidents and elements with that view load.

import styles from "./evidence.css";

export { Evidence } from "./evidence.js";
export { styles };
