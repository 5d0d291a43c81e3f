// What the elements load on demand: their views, and the engine's client.

import { quotePanel } from "../ui/demo/quote-panels.js";
import { withDemo } from "../ui/demo/views.js";
import { loadAll } from "../ui/base/lazy.js";
import { views as elementViews } from "../ui/views.js";
import { client } from "./load/client.js";
import { embeddedPlayground } from "./element/empty-notice.js";

void loadAll();

/** @type {import("./load/session.js").Views} */
export const views = { ...withDemo(elementViews), ...client, quotePanel,
  playground: embeddedPlayground };
