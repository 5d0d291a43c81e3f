// klog-quote.mjs as a classic script, whose integrity can be checked.

import { quote } from "./klog-quote.mjs";
import { provide } from "./load/script-loader.js";

provide(quote);
