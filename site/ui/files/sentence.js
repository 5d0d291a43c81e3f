// Puts the engine's report of a recovery into words.

import { range } from "../bytes/batch-format.js";

/** @import { Recovery, RecoveryBatch } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */

/** The states of a batch that is in the file and passes its checks. */
const PASSING = ["intact", "moved", "epoch"];

/**
 * @param {Translate} t
 * @param {Recovery} recovery
 * @returns {{ outcome: string, reasons: string[], isDamaged: boolean }}
 */
export function describeRecovery(t, recovery) {
  const { size, kept, isChecked, batches } = recovery;
  const present = batches.filter(({ state }) => state !== "cut");
  const bad = present.find(({ state }) => !PASSING.includes(state));
  const passed = bad ? present.slice(0, present.indexOf(bad)) : present;
  const dropped = kept < size ? present.slice(passed.length + 1) : [];
  // A batch whose offset has risen passes, and puts the undamaged one after it out of order.
  const raised = bad?.state === "order" && bad.movedTo === undefined && lastMoved(passed);
  const causes = raised ? [
    t("files.why.raised", { place: nameOf(t, raised), offset: raised.movedTo }),
    isChecked ? t("files.raised.kept") : "",
  ] : [
    unnoticedFlips(t, passed),
    bad ? fault(t, bad) : removedOffsets(t, recovery),
    laterBatches(t, dropped),
  ];
  const reasons = [
    ...causes,
    rejectedBatches(t, present),
    isChecked && bad?.state === "order" ? t("files.kafka-differs") : "",
  ].filter(Boolean);
  const isDamaged = reasons.length > 0;
  return { outcome: outcome(t, recovery, isDamaged), reasons, isDamaged };
}

/**
 * @param {Translate} t
 * @param {Recovery} recovery
 * @param {boolean} isDamaged
 */
function outcome(t, { size, kept, isChecked, batches }, isDamaged) {
  if (!isChecked) return t(isDamaged ? "files.older.damaged" : "files.older.intact");
  if (size === 0) return t("files.keeps-empty");
  if (!isDamaged) return t("files.intact", { size });
  if (kept === size) return t("files.keeps-all", { size });
  // Where the engine's rule is stricter than Kafka's, the numbers are not Kafka's.
  const isOurRule = batches.some(({ state }) => state === "order");
  return t(isOurRule ? "files.we-keep" : "files.keeps", { kept, dropped: size - kept });
}

/**
 * Names a batch by its original offset, as its block does.
 * @param {Translate} t
 * @param {RecoveryBatch} batch
 */
const nameOf = (t, { first, pos }) =>
  first === undefined ? t("files.at-byte", { pos }) : t("files.at-offset", { offset: first });

/**
 * The last moved batch decides which offsets may follow.
 * @param {RecoveryBatch[]} passed
 */
const lastMoved = (passed) => passed.findLast(({ state }) => state === "moved");

/**
 * @param {Translate} t
 * @param {RecoveryBatch[]} passed
 */
function unnoticedFlips(t, passed) {
  const moved = lastMoved(passed);
  if (moved) return t("files.why.moved", { place: nameOf(t, moved), offset: moved.movedTo });
  return passed.some(({ state }) => state === "epoch") ? t("files.why.epoch") : "";
}

/**
 * @param {Translate} t
 * @param {RecoveryBatch} batch
 */
function fault(t, batch) {
  const { state, movedTo } = batch;
  const reason = state === "order" && movedTo !== undefined ? "offset" : state;
  return t(`files.why.${reason}`, { place: nameOf(t, batch), offset: movedTo });
}

/**
 * Says what a cut between two batches has removed.
 * @param {Translate} t
 * @param {Recovery} recovery
 */
function removedOffsets(t, { size, batches }) {
  const removed = batches.filter(({ state, first }) => state === "cut" && first !== undefined);
  const first = removed[0]?.first;
  const last = removed.at(-1)?.last;
  if (first === undefined || last === undefined) return "";
  const gone = t(first === last ? "files.gone.one" : "files.gone.many",
    { offsets: range(first, last) });
  return size === 0 ? gone : `${t("files.why.between")} ${gone}`;
}

/**
 * @param {Translate} t
 * @param {RecoveryBatch[]} later those that recovery drops after the first bad one
 */
function laterBatches(t, later) {
  const count = later.filter(({ state }) => state === "intact").length;
  if (later.length === 0) return "";
  if (count < later.length) return t("files.later.all");
  return t(count === 1 ? "files.later.one" : "files.later.many", { count });
}

/**
 * Says what klog verify rejects, where it may blame another batch than recovery does.
 * @param {Translate} t
 * @param {RecoveryBatch[]} batches
 */
function rejectedBatches(t, batches) {
  const [first, ...others] = batches.filter(({ isRejected }) => isRejected);
  if (!first) return "";
  return t(others.length === 0 ? "files.rejected.one" : "files.rejected.many",
    { place: nameOf(t, first), count: others.length + 1 });
}
