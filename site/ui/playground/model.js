// The state to draw after some steps of a scenario, computed from the engine's report of each.

import { replicasOf } from "./script.js";

/**
 * @import { PlayBatch, PlayBroker, PlayConsumer, PlayRequest, PlayStep }
 *   from "../../embed/klog.mjs"
 */

/**
 * One append by a leader. Its copies on all brokers share this object.
 * @typedef {object} Write
 * @property {boolean} isDuplicate an earlier copy was in the log when it was written
 * @property {boolean} isAcked
 */

/**
 * One copy of a batch. Its size is the bytes that are left, and flips are its changed positions.
 * @typedef {PlayBatch & { broker: string, write: Write, isTorn: boolean, flips: Set<unknown> }
 * } Batch
 */

/**
 * @typedef {object} Log
 * @property {Map<string, PlayBroker["segments"][number] & { batches: Batch[] }>} segments by file
 * @property {Map<number, string[]>} windows by producer id
 * @property {Batch[]} batches of all segments, in order
 * @property {Batch[]} lost by a crash or a truncation, and not copied again
 * @property {string} swapStage the last step of a segment swap that a crash interrupted, or ""
 * @property {Set<Write>} writes that it has, or had until retention or compaction
 */

/**
 * @typedef {Pick<PlayBroker, "name" | "up" | "isolated" | "logStart" | "logEnd" | "highWatermark">
 *   & Log} Broker
 */

/**
 * @typedef {object} Model
 * @property {PlayStep | undefined} step the last one
 * @property {PlayStep | undefined} action the last one that is neither expect nor show
 * @property {PlayStep["producer"]} producer
 * @property {PlayStep["cluster"]} cluster
 * @property {Map<string, Broker>} brokers by name
 * @property {Broker} leader
 * @property {Map<number, PlayRequest>} sends by number
 * @property {Map<string, Write>} writes the latest, by the send's number and base offset
 * @property {PlayRequest[]} waiting for the ISR
 * @property {PlayStep["fetch"]} fetch the last one
 * @property {Map<string, PlayConsumer>} consumers by name, with all processed and lost records
 */

/** @type {(name: string) => Broker} */
const newBroker = (name) => ({ name, up: true, isolated: false, logStart: 0, logEnd: 0,
  highWatermark: 0, segments: new Map(), windows: new Map(), batches: [], lost: [],
  writes: new Set(), swapStage: "" });

/**
 * @param {PlayStep[]} steps
 * @param {string} [script] gives the number of brokers, which no step before their start reports
 * @returns {Model}
 */
export function buildModel(steps, script = steps.map(({ command }) => command).join("\n")) {
  steps = steps.map(firstPartitionOf);
  const isr = [..."ABCDE".slice(0, replicasOf(script))];
  const brokers = new Map(isr.map((name) => [name, newBroker(name)]));
  /** @type {Model} */
  const model = { step: steps.at(-1), producer: undefined, fetch: undefined,
    action: steps.findLast(({ command }) => !/^(expect|show)\b/.test(command)),
    cluster: isr.length > 1 ? { leader: "A", leaderEpoch: 0, isr } : undefined,
    brokers, leader: /** @type {Broker} */ (brokers.get("A")), sends: new Map(), writes: new Map(),
    waiting: [], consumers: new Map() };
  for (const step of steps) applyStep(model, step);
  for (const broker of model.brokers.values()) broker.batches = batchesOf(broker);
  return model;
}

/** @param {{ topic?: unknown, partition?: unknown, type?: unknown }} about */
const isFirst = ({ topic = "orders", partition = 0 }) => topic === "orders" && partition === 0;

/**
 * Leaves out what a step says about other partitions than orders-0, which the picture draws.
 * @param {PlayStep} step
 * @returns {PlayStep}
 */
function firstPartitionOf({ request: last, fetch: lastFetch, lookup, consumer, ...step }) {
  const request = step.requests ? step.requests.findLast(isFirst) : last;
  const fetch = step.fetches ? step.fetches.findLast(isFirst) : lastFetch;
  return { ...step, events: step.events.filter(isFirst),
    completed: step.completed?.filter(isFirst) ?? [], ...request && { request },
    ...fetch && { fetch }, ...lookup && isFirst(lookup) && { lookup },
    ...consumer && (consumer.partitions?.some(isFirst) ?? true) && { consumer } };
}

/** @param {Broker} broker */
const batchesOf = ({ segments }) => [...segments.values()]
  .sort((a, b) => a.file < b.file ? -1 : 1).flatMap(({ batches }) => batches);

/**
 * @param {Model} model
 * @param {PlayStep} step
 */
function applyStep(model, { producer, cluster, fetch, request, completed = [], ...step }) {
  const { brokers, sends, writes, waiting, consumers } = model;
  model.producer = producer ?? model.producer;
  model.cluster = cluster ?? model.cluster;
  model.fetch = fetch ?? model.fetch;
  if (request?.written) {
    const isDuplicate = sends.has(request.batch)
      && batchesOf(model.leader).some(({ batch }) => batch === request.batch);
    writes.set(`${request.batch} ${request.written.baseOffset}`, { isDuplicate, isAcked: false });
  }
  if (request?.records) sends.set(request.batch, request);
  if (request?.error === "PENDING") waiting.push(request);
  for (const { batch } of completed) {
    const i = waiting.findIndex((each) => each.batch === batch);
    if (i >= 0) waiting.splice(i, 1);
  }
  for (const { batch, baseOffset, responded, error } of completed.concat(request ?? [])) {
    const write = writes.get(`${batch} ${baseOffset}`);
    if (write && responded && error === "NONE") write.isAcked = true;
  }
  for (const report of step.brokers) {
    const broker = brokers.get(report.name) ?? newBroker(report.name);
    brokers.set(report.name, broker);
    updateBroker(broker, report, writes);
  }
  model.leader = brokers.get(model.cluster?.leader ?? "A") ?? model.leader;
  for (const { type, broker: name = "A", file, pos, stage } of step.events) {
    const broker = brokers.get(`${name}`);
    if (broker && (type === "swap-step" || type === "opened")) {
      broker.swapStage = stage && stage !== "done" ? `${stage}` : "";
    }
    const flips = type === "flipped" && broker?.segments.get(`${file}`)?.batches
      .findLast((batch) => batch.pos <= Number(pos))?.flips;
    if (flips && !flips.delete(pos)) flips.add(pos);
  }
  if (step.consumer) {
    const { name, processed, lost } = step.consumer;
    const old = consumers.get(name);
    consumers.set(name, { ...step.consumer, processed: [...old?.processed ?? [], ...processed],
      lost: [...old?.lost ?? [], ...lost] });
  }
}

/**
 * @param {Broker} broker
 * @param {PlayBroker} report
 * @param {Model["writes"]} writes
 */
function updateBroker(broker, report, writes) {
  const { segments, windows } = broker;
  const { name, up, isolated, logStart, logEnd, highWatermark, truncatedTo } = report;
  Object.assign(broker, { up, isolated, logStart, logEnd, highWatermark });
  if (report.windowsReset) windows.clear();
  for (const { producerId, window } of report.windows) windows.set(producerId, window);

  /** @type {(file: string, pos: number) => void} removes the batches from a position on */
  const cut = (file, pos) => {
    const batches = segments.get(file)?.batches ?? [];
    for (const batch of batches.splice(batches.findLastIndex((each) => each.pos < pos) + 1)) {
      if (Number(batch.baseOffset) < Number(truncatedTo ?? logEnd)) continue; // it was cleaned
      broker.lost.push(batch);
      broker.writes.delete(batch.write);
    }
  };
  for (const file of report.removed) {
    cut(file, 0);
    segments.delete(file);
  }
  for (const segment of report.segments) {
    if (segment.rewritten) cut(segment.file, 0);
    segments.set(segment.file, { ...segment, batches: segments.get(segment.file)?.batches ?? [] });
  }
  for (const batch of report.batches) {
    const write = writes.get(`${batch.batch} ${batch.baseOffset}`)
      ?? { isDuplicate: false, isAcked: false };
    cut(batch.file, batch.pos);
    segments.get(batch.file)?.batches
      .push({ ...batch, broker: name, write, isTorn: false, flips: new Set() });
    broker.writes.add(write);
    broker.lost = broker.lost.filter((each) => each.write !== write);
  }
  for (const { file } of [...report.segments, ...report.batches]) {
    const { size = 0, batches = [] } = segments.get(file) ?? {};
    cut(file, size);
    const last = batches.at(-1);
    if (last && last.pos + last.size > size) {
      Object.assign(last, { size: size - last.pos, isTorn: true });
    }
  }
}

/**
 * Reports whether readers can no longer get a batch: the leader lacks it. While the leader is down,
 * another broker's copy may still be elected.
 * @param {Model} model
 * @param {Batch} batch
 */
export const isGone = ({ leader, brokers }, { write }) =>
  !(leader.up ? [leader] : [...brokers.values()]).some(({ writes }) => writes.has(write));

/**
 * Returns the records that a batch still has.
 * @param {Model} model
 * @param {Batch} batch
 */
export const recordsOf = ({ sends }, { batch, kept }) =>
  sends.get(batch)?.records?.filter((_, i) => kept?.includes(i) ?? true) ?? [];

/**
 * Returns what is special about a batch, or "".
 * @param {Model} model
 * @param {Batch} batch
 * @param {boolean} isLost by the broker that had this copy
 */
export function stateOf(model, batch, isLost) {
  const { write, kept } = batch;
  if (isLost) return !isGone(model, batch) ? "copy-lost" : write.isAcked ? "acked-lost" : "lost";
  if (batch.isTorn) return "torn";
  if (batch.flips.size > 0) return "corrupt";
  if (write.isAcked && isGone(model, batch)
    && Number(batch.lastOffset) >= Number(model.leader.logStart)) return "leader-lost";
  if (kept?.length === 0) return "emptied";
  if (write.isDuplicate) return "duplicate";
  const records = recordsOf(model, batch);
  if (records.some(({ key, value }) => key !== null && value === null)) return "tombstone";
  return records.length < (model.sends.get(batch.batch)?.records?.length ?? 0) ? "compacted" : "";
}
