// The Files tab: its sentence for the built engine's reports, the reader's edits, and the requests.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";

import { callDemo, callRecovery } from "../../runtime/calls.js";
import { Engine } from "../../runtime/engine.js";
import { DamagedFile } from "../../ui/files/damage.js";
import { NewestAnswer } from "../../ui/files/newest-answer.js";
import { describeRecovery } from "../../ui/files/sentence.js";
import { createHost, programBytes } from "../support/host.js";
import { text } from "../support/messages.js";

const module = await WebAssembly.compile(programBytes());
const engine = new Engine({ createHost, program: { module } });
const { files } = await callDemo(engine, "produce", { truncateTail: true, files: true });
/** Its batches at offsets 9 to 12 begin at 867, 1004, 1141 and 1278. */
const segment = files.find(({ name }) => name.endsWith(".log"));

/** Returns the sentence in both languages. A missing message throws. */
async function sentenceFor({ flips = [], cut, original = segment.bytes, later = "" }) {
  const file = new DamagedFile(original);
  for (const pos of flips) file.flip(pos);
  if (cut !== undefined) file.cut(cut);
  const recovery = await callRecovery(engine, { original, damaged: file.bytes },
    { name: segment.name, files: `${segment.name}\n${later}`, from: 0, to: 0 }, {});
  const [en, th] = ["en", "th"].map((lang) =>
    describeRecovery((key, values) => text(lang, key, values), recovery));
  assert.equal(th.reasons.length, en.reasons.length);
  return { words: [en.outcome, ...en.reasons].join(" "), isDamaged: en.isDamaged };
}

const later = "00000000000000000013.log";
const torn = segment.bytes.subarray(0, 1300);
const flipped = segment.bytes.with(1010, 1);
const KEEPS_1004 = "Kafka's recovery would keep 1,004 bytes and drop 411.";
const TWO_GO = "The 2 intact batches after it go too.";
const OLDER = "Recovery checks only the last segment, so it would leave this one damaged.";
const KEPT = "Its CRC holds, so the broker blames the next one.";
const KAFKA = "Kafka checks offsets differently.";
const keeps = (kept, dropped) => `This page's broker would keep ${kept} bytes and drop ${dropped}.`;
const raised = (from, to) =>
  `The batch at offset ${from} is damaged: it claims offset ${to}.`;
const rejects = (offset) => `klog verify rejects only the batch at offset ${offset}.`;

for (const [name, damage, expected] of [
  ["a flip in a value", { flips: [1104] },
    `${KEEPS_1004} The batch at offset 10 does not match its CRC. ${TWO_GO}`],
  ["a flip in the length", { flips: [1013] },
    `${KEEPS_1004} The batch at offset 10 has a wrong length. ${TWO_GO}`],
  ["a flip in the magic byte", { flips: [1020] }, `${KEEPS_1004} The batch at offset 10 has a `
    + `wrong magic byte, so its format is unknown. ${TWO_GO}`],
  ["a flip in the leader epoch", { flips: [1019] }, "Kafka's recovery would keep all 1,415 bytes. "
    + "The CRC does not cover partitionLeaderEpoch, so a flip there goes unnoticed."],
  ["a higher offset", { flips: [1010] }, `${keeps("1,141", 274)} ${raised(10, 266)} ${KEPT} `
    + `${rejects(10)} ${KAFKA}`],
  ["a higher offset in the first batch", { flips: [7] }, `${keeps(213, "1,202")} ${raised(0, 1)} `
    + `${KEPT} ${rejects(0)} ${KAFKA}`],
  ["a higher offset and a wrong CRC", { flips: [7, 1104] }, `${keeps(213, "1,202")} `
    + `${raised(0, 1)} ${KEPT} klog verify rejects 2 batches, the first at offset 0. ${KAFKA}`],
  ["a higher offset in an older segment", { flips: [7], later },
    `${OLDER} ${raised(0, 1)} ${rejects(0)}`],
  ["a higher offset that the run left", { original: flipped }, `${keeps("1,141", 274)} The batch `
    + `at offset 11 is out of order. The intact batch after it goes too. ${rejects(266)} ${KAFKA}`],
  ["a lower offset", { flips: [1148] }, `${keeps("1,141", 274)} The batch at offset 11 now claims `
    + "offset 10, which is not valid there. The intact batch after it goes too. "
    + `${rejects(11)} ${KAFKA}`],
  ["a higher offset in the last batch", { flips: [1285] }, "Kafka's recovery would keep all 1,415 "
    + "bytes. The CRC does not cover baseOffset, so the batch at offset 12 moves to offset 13."],
  ["an offset beyond 53 bits", { flips: [1278] }, `${keeps("1,278", 137)} The batch at offset 12 `
    + `now claims offset 72057594037927948, which is not valid there. ${rejects(12)} ${KAFKA}`],
  ["a cut in a batch", { cut: 1200 }, "Kafka's recovery would keep 1,141 bytes and drop 59. "
    + "The batch at offset 11 is torn: the file ends before it does."],
  ["a cut between two batches", { cut: 1141 }, "Kafka's recovery would keep all 1,141 bytes. "
    + "No batch is torn, since the cut is between two. The records at offsets 11..12 are gone."],
  ["a cut before the last record", { cut: 1278 }, "Kafka's recovery would keep all 1,278 bytes. "
    + "No batch is torn, since the cut is between two. The record at offset 12 is gone."],
  ["a cut at 0", { cut: 0 }, "The file is now empty, so Kafka's recovery would drop nothing. "
    + "The records at offsets 0..12 are gone."],
  ["a flip and a cut", { flips: [1104], cut: 1400 }, "Kafka's recovery would keep 1,004 bytes and "
    + "drop 396. The batch at offset 10 does not match its CRC. Everything after it goes too."],
  ["two flips", { flips: [1400, 1104] },
    `${KEEPS_1004} The batch at offset 10 does not match its CRC. Everything after it goes too.`],
  ["a tear that the run left", { original: torn }, "Kafka's recovery would keep 1,278 bytes and "
    + "drop 22. The batch at byte 1,278 is torn: the file ends before it does."],
  ["a flip in an older segment", { flips: [1104], later },
    `${OLDER} The batch at offset 10 does not match its CRC.`],
  ["an older segment that is cut to nothing", { cut: 0, later },
    `${OLDER} The records at offsets 0..12 are gone.`],
]) {
  test(`the sentence for ${name}`, async () => {
    assert.deepEqual(await sentenceFor(damage), { words: expected, isDamaged: true });
  });
}

test("a file is called intact only while it is", async () => {
  const intact = (size) => `This file is intact. Kafka's recovery would keep all ${size} bytes.`;
  for (const [damage, words] of [
    [{}, intact("1,415")],
    [{ flips: [70, 70] }, intact("1,415")],
    [{ original: torn, cut: 1278 }, intact("1,278")],
    [{ later }, text("en", "files.older.intact")],
  ]) {
    assert.deepEqual(await sentenceFor(damage), { words, isDamaged: false });
  }
});

test("the engine gets copies, since a worker takes a call's buffers away", async () => {
  const bytes = new Uint8Array(segment.bytes);
  const transferring = { call(method, args) {
    const transfer = [args[0].buffer, args[1].buffer];
    return engine.call(method, structuredClone(args, { transfer }));
  } };
  const { kept } = await callRecovery(transferring, { original: bytes, damaged: bytes },
    { name: segment.name, files: "", from: 0, to: 0 }, {});
  assert.deepEqual([kept, bytes.length], [1415, 1415]);
});

test("Undo takes back one flip or one drag, and the original never changes", () => {
  const original = Buffer.from([2, 4, 6, 8]);
  const file = new DamagedFile(original);
  file.flip(3);
  file.cut(3);
  file.cut(2);
  file.flip(0);
  const states = [[...file.bytes]];
  while (file.canUndo) {
    file.undo();
    states.push([...file.bytes]);
  }
  assert.deepEqual(states, [[3, 4], [2, 4], [2, 4, 6, 9], [2, 4, 6, 8]]);
  assert.deepEqual([...original], [2, 4, 6, 8]);
});

test("a drag that ends where it began leaves nothing to undo", () => {
  const file = new DamagedFile(new Uint8Array(4));
  file.cut(1);
  file.cut(4);
  assert.equal(file.canUndo, false);
});

test("changes during a request lead to one more, and a failure leaves no old answer", async () => {
  const requests = [];
  const seen = [];
  const answer = new NewestAnswer(() => {
    requests.push(Promise.withResolvers());
    return requests.at(-1).promise;
  }, () => seen.push([answer.value, answer.isBusy]));
  for (let i = 0; i < 5; i++) answer.refresh();
  requests[0].resolve("outdated");
  await settled();
  requests[1].resolve("newest");
  await settled();
  answer.refresh();
  requests[2].reject(new Error("stopped"));
  await settled();
  assert.deepEqual(seen, [["outdated", true], ["newest", false], [null, false]]);
  assert.equal(requests.length, 3);
});
