// Kafka mode gives the same bytes natively and in the built module.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

import { dist } from "../support/dist.js";
import { nativeKlog } from "../support/native.js";
import { ciTest } from "../support/tier.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const script = join(root, "engine/internal/play/kafka/testdata/language-everything.klog");

ciTest("a script in Kafka mode has the native transcript, steps and story", async (t) => {
  const binary = nativeKlog();
  const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")).href);
  const klog = await loadKlog({ worker: false });
  t.after(() => klog.stop());

  for (const lang of ["en", "th"]) {
    const line = ["play", script, "--lang", lang, "--format", "json", "--story"];
    const options = { maxBuffer: 2 ** 26 };
    const native = execFileSync(binary, line, options);
    const wasm =
      execFileSync(process.execPath, [join(dist, "embed/klog-cli.mjs"), ...line], options);
    assert.ok(wasm.equals(native), `kaen-log ${line.join(" ")} differs from klog`);
    const { text } = await klog.play(readFileSync(script), { lang });
    assert.equal(text, JSON.parse(String(native)).text);
  }
});
