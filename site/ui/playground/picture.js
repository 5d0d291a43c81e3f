// The live picture: the producer, the wire, each broker's log, and the readers.

import { batchBlock, range } from "../batch-view.js";
import { CODE } from "../controls.js";
import { h } from "../dom.js";
import { lane, markers, newest, recordText } from "./lanes.js";
import { recordsOf, stateOf } from "./model.js";
import { consumerViews, fetchView } from "./readers.js";

/** @import { PlayRequest } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Batch, Broker, Model } from "./model.js" */

const WINDOW_SIZE = 5;
/** Only the newest producers' windows are drawn. */
const MAX_WINDOWS = 4;
const OFFSETS = ["logStart", "highWatermark", "logEnd"];

/** @typedef {{ selected: Batch | undefined, select: (batch: Batch) => void }} Selection */

/**
 * @param {Translate} t
 * @param {Model} model
 * @param {Selection | null} selection null if batches cannot be selected
 * @param {boolean} hasWritePath false leaves out the producer, the wire and unused lanes
 */
export function pictureView(t, model, selection, hasWritePath) {
  const { producer, cluster, leader, brokers } = model;
  return h("div", { part: "picture", class: "live", role: "group", tabindex: -1,
    "aria-label": t("live.title") },
    hasWritePath && h("div", { class: "node" }, h("b", null, t("live.producer")),
      producer && h("span", null, t(producer.id < 0 ? "live.plain" : "live.idempotent", producer),
        producer.epoch > 0 && t("live.epoch", producer))),
    hasWritePath && wire(t, model),
    h("div", { class: cluster && "cluster" },
      [...brokers.values()].map((broker) =>
        brokerView(t, model, broker, selection, hasWritePath)),
      cluster && h("p", { class: "legend", "aria-hidden": true },
        ["disk", "cache", "highWatermark"].map((name) =>
          h("span", null, h("i", { class: `key-${name}` }), t(`live.${name}`))))),
    !cluster && leader.lost.length > 0
      && lane(t("live.lost"), "lost", blocks(t, model, leader, leader.lost, null)),
    fetchView(t, model), consumerViews(t, model));
}

/**
 * A single broker has a lane for each place. In a cluster, its log is one row.
 * @param {Translate} t
 * @param {Model} model
 * @param {Broker} broker
 * @param {Selection | null} selection
 * @param {boolean} hasWritePath
 */
function brokerView(t, model, broker, selection, hasWritePath) {
  const { cluster, action } = model;
  const { name, up, isolated, segments, batches, lost, windows, swapStage } = broker;
  const isSynced = (/** @type {Batch} */ { file, pos, size }) =>
    pos + size <= (segments.get(file)?.synced ?? 0);
  const isLeader = broker === model.leader;
  const verdict = (isLeader && action?.request?.verdict) || "NONE";
  const active = [...segments.values()].find(({ size, baseOffset }) =>
    size === 0 && baseOffset !== 0 && baseOffset === broker.logEnd);
  const cache = lane(t("live.cache"), "cache",
    blocks(t, model, broker, batches.filter((batch) => !isSynced(batch)), selection));
  const disk = lane(t("live.disk"), "disk",
    blocks(t, model, broker, batches.filter(isSynced), selection),
    active && !cluster && h("small", { class: "segment" }, t("live.empty-segment", active)));
  return h("div", { class: "node broker-node", "data-down": !up || isolated,
    "data-leader": cluster && isLeader,
    ...cluster && { role: "group", "aria-label": `${t("live.broker")} ${name}` } },
  cluster ? [
    h("b", null, name), " ", h("b", null, t(isLeader ? "live.leader" : "live.follower", cluster)),
    " ", h("small", { class: cluster.isr.includes(name) ? "isr" : "out" },
      t(cluster.isr.includes(name) ? "live.isr" : "live.not-isr")),
    !up && [" ", h("span", null, t("live.down"))],
    isolated && [" ", h("span", null, t("live.isolated"))],
  ] : [h("b", null, t("live.broker")), h("span", null, t(up ? "live.up" : "live.down"))],
  verdict !== "NONE" && !((cluster || !hasWritePath) && verdict === "APPEND")
    && h("code", { "data-verdict": verdict, ...CODE }, verdict),
  (!cluster && hasWritePath || isLeader && windows.size > 0)
    && lane(t("live.window"), "windows", windowsView(broker)),
  cluster ? h("div", { class: "batches" }, disk, cache,
    Number(batches.at(-1)?.lastOffset ?? -1) < Number(broker.highWatermark) && watermark(t),
    lost.length > 0 && lane(t("live.lost"), "lost", blocks(t, model, broker, lost, null)))
    : [(hasWritePath || !batches.every(isSynced)) && cache, disk],
  swapStage && h("p", { class: "note" }, t(`live.swap.${swapStage}`)),
  markers(t, broker, OFFSETS));
}

/** @param {Translate} t */
const watermark = (t) =>
  h("i", { class: "key-highWatermark", role: "img", "aria-label": t("live.highWatermark") });

/**
 * The request on its way down, and the responses on their way up.
 * @param {Translate} t
 * @param {Model} model
 */
function wire(t, { action, waiting }) {
  const { request, completed = [], events = [], line } = action ?? {};
  const has = (/** @type {string} */ type) => events.some((event) => event.type === type);
  /** @type {(way: string, state: string, text: string) => Child} */
  const arrow = (way, state, text) => h("p", { class: `arrow ${way}`, "data-state": state,
    key: text && line }, h("b", null, t(`live.${way}`)), " ", h("span", null, text));
  const result = (/** @type {PlayRequest} */ { responded, error, baseOffset }) =>
    !responded ? t(has("ack-lost") ? "live.dropped"
      : has("no-answer") ? "live.unasked" : "live.no-response")
      : error === "NONE" ? t("live.offset", { baseOffset }) : error;
  const answered = request && request.error !== "PENDING" ? [request] : [];
  const responses = [
    ...completed.slice(-3).map((each) => `${t("live.batch", each)}: ${result(each)}`),
    ...answered.map(result),
    ...waiting.length > 0
      ? [t("live.waiting", { batches: waiting.slice(-5).map(({ batch }) => batch).join(", ") })]
      : [],
  ];
  const sent = request ? t(request.firstSeq < 0 ? "live.batch" : "live.batch-seq",
    { ...request, seq: range(request.firstSeq, request.lastSeq) }) : "";
  return h("div", { class: "wire" },
    has("request-lost") ? arrow("request", "lost", `${sent}: ${t("live.dropped")}`)
      : arrow("request", request ? "delivered" : "idle", sent),
    arrow("ack", has("ack-lost") ? "lost"
      : [...completed, ...answered].some(({ responded }) => responded) ? "delivered"
        : waiting.length > 0 ? "waiting" : "idle", responses.join("; ")));
}

/** @param {Broker} broker */
function windowsView({ windows }) {
  const shown = windows.size > 0 ? [...windows].slice(-MAX_WINDOWS) : [[0, []]];
  return /** @type {[number, string[]][]} */ (shown).map(([id, window]) => h("div", null,
    windows.size > 1 && h("small", null, id),
    Array.from({ length: WINDOW_SIZE }, (_, i) =>
      h("span", { class: window[i] && "full" }, window[i], window[i] && " "))));
}

/**
 * @param {Translate} t
 * @param {Model} model
 * @param {Broker} broker
 * @param {Batch[]} batches
 * @param {Selection | null} selection
 */
function blocks(t, model, { segments, lost, highWatermark, ...broker }, batches, selection) {
  const isLost = batches === lost;
  const firstAbove = model.cluster && !isLost
    && broker.batches.find(({ lastOffset }) => Number(lastOffset) >= Number(highWatermark));
  return newest(t, batches, (batch) => {
    const { file, pos, size } = batch;
    const segment = segments.get(file);
    const state = stateOf(model, batch, isLost);
    const records = recordsOf(model, batch).slice(0, 8);
    return [
      batch === firstAbove && watermark(t),
      !isLost && !model.cluster && pos === 0 && (segments.size > 1 || segment?.baseOffset !== 0)
        && h("small", { class: "segment" }, t("live.segment", segment)),
      batchBlock({ key: `${file} ${pos} ${batch.batch}`, size, state,
        offsets: range(batch.baseOffset, batch.lastOffset),
        text: batch.isTorn && !isLost ? "" : records.map(recordText).join(", "), fitsText: true,
        note: t(`live.state.${state}`) || (model.cluster ? t("live.batch-epoch", batch) : ""),
        isSelected: batch === selection?.selected,
        select: selection !== null && (() => selection.select(batch)) }),
    ];
  });
}
