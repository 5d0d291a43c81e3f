// Two servers that send no special headers: `author` has the page, and `files` is another origin.

import { test as base } from "@playwright/test";

import { host as serve } from "./deploy.js";
import { EVERYTHING, bare } from "./element.js";

async function server({ context: _ }, use) {
  const host = await serve();
  host.spoil(EVERYTHING, bare);
  host.spoil(/\/favicon\.(ico|svg)$/, () => ({ status: 204, headers: {}, body: Buffer.alloc(0) }));
  await use(host);
  await host.close();
}

export const test = base.extend({ author: server, files: server });
