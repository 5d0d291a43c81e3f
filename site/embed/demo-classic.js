// klog-demo.js: the elements as a classic script, which also runs from file://.

import { currentScript, start } from "./element.js";
import { defineQuote } from "./quote-element.js";

const { url, nonce } = currentScript();
start(url, { nonce });
defineQuote();
