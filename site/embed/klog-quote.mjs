// What <klog-quote> loads for its first run: its view, and the engine's client.

import styles from "../ui/css/quote.css";
import { Quote } from "../ui/quote/quote.js";
import { client } from "./load/client.js";

export const quote = { ...client, Quote, styles };
