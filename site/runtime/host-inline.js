// The host as embedded in another script (virtual:host), for blob workers and the main thread. It
// receives a compiled module, so it omits the loader.

import { makeGo } from "virtual:wasm-exec";

import { createHost as createHostWith } from "./host.js";
import { serve as serveHost } from "./serve.js";

/** @import { WorkerScope } from "./internal.js" */
/** @import { Post } from "./host.js" */

/** @param {Post} post */
export const createHost = (post) => createHostWith(post, makeGo);

/** @param {WorkerScope} scope */
export const serve = (scope) => serveHost(scope, createHost);
