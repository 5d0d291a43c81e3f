// What the elements load on demand: their views, and the engine's client.

import { Demo } from "../ui/demo/demo.js";
import { quotePanel } from "../ui/demo/quote-panels.js";
import { loadAll } from "../ui/lazy.js";
import { views as elementViews } from "../ui/views.js";
import { client } from "./client.js";
import { embeddedPlayground } from "./empty-notice.js";

void loadAll();

/** @type {import("./session.js").Views} */
export const views = { ...elementViews, ...client,
  demo: (context) => new Demo(context),
  quotePanel,
  playground: embeddedPlayground };
