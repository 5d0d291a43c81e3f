// A saved course says that its host has moved on only if the host's answer shows that.

import assert from "node:assert/strict";
import { test } from "node:test";

import { hostedWorker } from "../../pages/offline/registration.js";
import { built, host } from "../support/deploy.js";
import { broken, html, missing } from "../support/server.js";

const sending = (body) => (answer) => ({ ...answer, body });

test("what a host serves as sw.js", async (t) => {
  const server = await host();
  t.after(server.close);
  server.deploy("/", built());
  const scope = `${server.origin}/`;
  for (const [name, fault, expected] of [
    ["our worker", (answer) => answer, "course"],
    ["sw-off.js", sending(built().get("sw-off.js")), "off"],
    ["no file", missing, "gone"],
    ["another site's page", html, "gone"],
    ["another site's worker", sending(Buffer.from("// a worker\n")), "gone"],
    ["a server error", broken, "unknown"],
    ["a request for a password", (answer) => ({ ...answer, status: 401 }), "unknown"],
    ["a login page", () => ({ status: 302, headers: { location: "/en/" }, body: "" }), "unknown"],
  ]) {
    server.spoil(/sw\.js$/, fault);
    assert.equal(await hostedWorker(scope), expected, name);
  }
  await server.goDown();
  assert.equal(await hostedWorker(scope), "unknown");
});
