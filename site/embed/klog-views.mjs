// What the elements load on demand: their views, and the engine's client.

import { loadAll } from "../ui/lazy.js";
import { views as elementViews } from "../ui/views.js";
import { client } from "./client.js";
import { EmbeddedPlayground } from "./empty-notice.js";

void loadAll();

/** @type {typeof elementViews & typeof client} */
export const views = { ...elementViews, ...client,
  playground: (context) => new EmbeddedPlayground(context) };
