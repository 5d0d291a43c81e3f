// Loads extras.js on demand. Code that draws without a page awaits `lazyExtras.load()` first.

import { Lazy } from "../base/lazy.js";

export const lazyExtras = new Lazy(() => import("./extras.js"));
