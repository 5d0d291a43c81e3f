// The state to draw after some steps of a scenario, computed from the engine's report of each.

/** @import { Integer, PlayBroker, PlayRequest, PlayStep } from "../../embed/klog.mjs" */

/**
 * One copy of a batch in the log.
 * @typedef {object} Batch
 * @property {number} number which send it came from
 * @property {string} file
 * @property {number} pos
 * @property {number} size the bytes that are left of it
 * @property {Integer} baseOffset
 * @property {Integer} lastOffset
 * @property {boolean} isDuplicate an earlier copy was in the log when it was written
 * @property {boolean} isAcked
 * @property {boolean} isTorn
 * @property {Set<unknown>} flips the positions of its changed bytes
 */

/**
 * @typedef {object} Model
 * @property {PlayStep | undefined} step the last one
 * @property {PlayStep["producer"]} producer
 * @property {Pick<PlayBroker, "up" | "logStart" | "logEnd" | "highWatermark">} broker
 * @property {Map<string, PlayBroker["segments"][number]>} segments by file name
 * @property {Map<number, string[]>} windows by producer id
 * @property {Map<number, PlayRequest>} sends by number
 * @property {Batch[]} batches
 * @property {Batch[]} lost
 */

/**
 * @param {PlayStep[]} steps
 * @returns {Model}
 */
export function buildModel(steps) {
  /** @type {Model} */
  const model = { step: steps.at(-1), producer: undefined, segments: new Map(), windows: new Map(),
    broker: { up: true, logStart: 0, logEnd: 0, highWatermark: 0 }, sends: new Map(),
    batches: [], lost: [] };
  for (const { producer, request, events, brokers: [broker] } of steps) {
    model.producer = producer ?? model.producer;
    if (request) addRequest(model, request);
    for (const { type, file, pos } of events) {
      const flips = type === "flipped" && model.batches.findLast((batch) =>
        batch.file === file && batch.pos <= Number(pos))?.flips;
      if (flips && !flips.delete(pos)) flips.add(pos);
    }
    if (broker) updateBroker(model, broker);
  }
  return model;
}

/**
 * @param {Model} model
 * @param {PlayRequest} request
 */
function addRequest({ sends, batches }, request) {
  const { batch: number, written, size, responded, error } = request;
  const copy = () => batches.findLast((batch) => batch.number === number);
  if (written) {
    batches.push({ ...written, number, size, isDuplicate: sends.has(number) && !!copy(),
      isAcked: false, isTorn: false, flips: new Set() });
  }
  if (request.records) sends.set(number, request);
  const acked = responded && error === "NONE" && copy();
  if (acked) acked.isAcked = true;
}

/**
 * @param {Model} model
 * @param {PlayBroker} broker
 */
function updateBroker(model, broker) {
  const { segments, windows, batches } = model;
  model.broker = broker;
  if (broker.windowsReset) windows.clear();
  for (const { producerId, window } of broker.windows) windows.set(producerId, window);
  for (const segment of broker.segments) segments.set(segment.file, segment);
  // Only the tail of the log can shrink.
  const lost = [];
  for (let last = batches.at(-1); last; last = batches.at(-1)) {
    const left = (segments.get(last.file)?.size ?? 0) - last.pos;
    if (left > 0) {
      if (left < last.size) Object.assign(last, { size: left, isTorn: true });
      break;
    }
    lost.unshift(last);
    batches.pop();
  }
  model.lost.push(...lost);
}
