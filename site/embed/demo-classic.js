// klog-demo.js: the elements as a classic script, which also runs from file://.

import { startElements } from "./load/author-page.js";
import { currentScript } from "./element/element.js";

const { url, nonce } = currentScript();
startElements(url, { nonce });
