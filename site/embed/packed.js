// klog-packed.mjs as a classic script, which file:// pages and sandboxed frames can load.

import { packed } from "./klog-packed.mjs";
import { provide } from "./load/script-loader.js";

provide(packed);
