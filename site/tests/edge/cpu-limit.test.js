// A slow script is stopped by the API's own limits, and not by Cloudflare's limit on CPU time. The
// local runtime does not enforce that limit, so these tests check the settings and the response.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { unstable_readConfig as readConfig } from "wrangler";

import { built, fetchUnpooled, start } from "./edge.js";

const WRANGLER = fileURLToPath(new URL("../../node_modules/.bin/wrangler", import.meta.url));

test("wrangler accepts the built settings, which need no CPU limit", () => {
  const config = join(built, "wrangler.jsonc");
  assert.equal(readConfig({ config }).limits, undefined);

  const env = { ...process.env, WRANGLER_HIDE_BANNER: "true" }; // the banner looks for updates
  const { status, stdout, stderr } = spawnSync(WRANGLER, ["deploy", "--dry-run", "-c", config],
    { env, encoding: "utf8", timeout: 120_000 });
  assert.equal(status, 0, stderr);
  assert.match(stdout, /--dry-run: exiting now/);
  assert.doesNotMatch(stderr, /wrangler\.jsonc/); // an unknown setting is only a warning
});

test("a consumer that retries for days gets the API's own 413", { timeout: 120_000 }, async (t) => {
  const edge = await start();
  t.after(() => edge.stop());
  const body = [
    "config mode=kafka replicas=5 partitions=12 offsets.topic.replication.factor=5",
    "consumer ann --group kitchen --fail-on tea auto.offset.reset=earliest",
    "send tea",
    "wait 9d",
  ].join("\n");
  const response = await fetchUnpooled(`${edge.origin}/v1/play`, { method: "POST", body });
  assert.equal(response.status, 413);
  const { reason, line } = await response.json();
  assert.deepEqual({ reason, line }, { reason: "too-long", line: 4 });
});

test("the worker refuses a script that fits the limit of klog serve-http", async (t) => {
  const edge = await start();
  t.after(() => edge.stop());
  const body = "config mode=kafka replicas=3 partitions=3\nwait 12h";
  const response = await fetchUnpooled(`${edge.origin}/v1/play`, { method: "POST", body });
  assert.equal(response.status, 413);
  assert.match((await response.json()).detail, /limit of work/);
});
