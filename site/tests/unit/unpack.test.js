// The LZMA decoder, against the xz tool's output and the build's own.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { LzmaDecoder } from "../../runtime/lzma.js";
import { Unpacker, unpack } from "../../runtime/unpack.js";
import { dist } from "../support/dist.js";
import { bytesOf, fileOf } from "../support/element.js";
import { programBytes } from "../support/host.js";
import { makeFolder } from "../support/pack.js";
import { ciTest, isFull } from "../support/tier.js";

const TEXT = Array.from({ length: 12 }, (_, i) => `offset ${i * i} ข้าวซอย;`).join("");
/** TEXT as liblzma encodes it, with its size in the header and no end marker. */
const PACKED = "XQAQAAB+AQAAAAAAAAA3mazmZt6Je/PE1PrYfh5bsTvJYrHek6l6RrjahZgXlcPhe8tIs9YLHj+9"
  + "99DDrSJO3KwZGIHQjI3E8daEvAQ4MlpLlkwJjNlXAA==";
const packed = Buffer.from(PACKED, "base64");

test("liblzma's output is decoded, whole or a byte at a time", async () => {
  assert.equal(Buffer.from(await unpack(PACKED)).toString(), TEXT);
  const decoder = new LzmaDecoder();
  for (let size = 0; size <= packed.length; size++) decoder.advance(packed.subarray(0, size));
  assert.equal(Buffer.from(decoder.finish(packed)).toString(), TEXT);
});

test("a file that is truncated, extended or changed is refused", () => {
  const refuses = (bytes) => assert.throws(() => new LzmaDecoder().finish(bytes), /corrupt/);
  for (let size = 0; size < packed.length; size++) refuses(packed.subarray(0, size));
  refuses(Buffer.concat([packed, Buffer.of(0)]));
  for (const at of [0, 5, 12, 40, packed.length - 1]) {
    refuses(packed.map((byte, i) => i === at ? byte ^ 4 : byte));
  }
});

const importBuilt = (name) => import(pathToFileURL(join(dist, name)).href);

const compressedEngine = async () =>
  Buffer.from((await importBuilt("embed/klog-packed.mjs")).packed, "base64");

test("the compressed engine unpacks to the package's plain module", async () => {
  const bytes = await compressedEngine();
  const unpacker = new Unpacker();
  await unpacker.advance(bytes.subarray(0, 200_001));
  assert.ok(programBytes().equals(await unpacker.finish(bytes)));
  // Pages fetch the same bytes. Below the full tier, they get the plain module.
  assert.ok(bytesOf(fileOf("klog.lzma", ".wasm")).equals(isFull ? bytes : programBytes()));
});

ciTest("Node runs the engine from a compressed file", async () => {
  const file = join(makeFolder(), "klog.lzma.wasm");
  writeFileSync(file, await compressedEngine());
  const { loadKlog } = await importBuilt("klog.mjs");
  const klog = await loadKlog({ worker: false, wasm: pathToFileURL(file) });
  assert.equal((await klog.recoveryDemo()).golden, true);
});
