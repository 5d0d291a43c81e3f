// klog-views.mjs as a classic script, whose integrity can be checked.

import { views } from "./klog-views.mjs";
import { provide } from "./load/script-loader.js";

provide(views);
