// The worker's script: a host of the engine that fetches the program itself. A worker's file may
// have another policy than its page, or none.

import { makeGo } from "virtual:wasm-exec";

import { createHost } from "../runtime/host.js";
import { loadModule } from "../runtime/loader.js";
import { serve } from "../runtime/serve.js";

/** @import { WorkerScope } from "../runtime/internal.js" */

serve(/** @type {WorkerScope} */ (/** @type {unknown} */ (globalThis)),
  (post) => createHost(post, makeGo, loadModule));
