// The live picture: producer, wire, dedup window, page cache and disk.

import { batchBlock, range } from "../batch-view.js";
import { CODE } from "../controls.js";
import { h } from "../dom.js";

/** @import { PlayStep } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Batch, Model } from "./model.js" */

const WINDOW_SIZE = 5;
/** Only the newest batches of a lane are drawn, and the newest producers' windows. */
const MAX_BATCHES = 40;
const MAX_WINDOWS = 4;

/** @typedef {{ selected: Batch | undefined, select: (batch: Batch) => void }} Selection */

/**
 * @param {string} label
 * @param {string} kind
 * @param {...Child} children
 */
const lane = (label, kind, ...children) => h("div", { class: `lane ${kind}`, role: "group",
  "aria-label": label }, h("span", { "aria-hidden": true }, label), h("div", null, children));

/**
 * @param {Translate} t
 * @param {Model} model
 * @param {Selection | null} selection null if batches cannot be selected
 */
export function pictureView(t, model, selection) {
  const { producer, broker, batches, segments, lost, step } = model;
  const isSynced = (/** @type {Batch} */ { file, pos, size }) =>
    pos + size <= (segments.get(file)?.synced ?? 0);
  const verdict = step?.request?.verdict ?? "NONE";
  const records = step?.fetch?.records;
  return h("div", { part: "picture", class: "live", role: "group", tabindex: -1,
    "aria-label": t("live.title") },
    h("div", { class: "node" }, h("b", null, t("live.producer")),
      producer && h("span", null, t(producer.id < 0 ? "live.plain" : "live.idempotent", producer),
        producer.epoch > 0 && t("live.epoch", producer))),
    wire(t, step),
    h("div", { class: "node broker-node", "data-down": !broker.up },
      h("b", null, t("live.broker")), h("span", null, t(broker.up ? "live.up" : "live.down")),
      verdict !== "NONE" && h("code", { "data-verdict": verdict, ...CODE }, verdict),
      lane(t("live.window"), "windows", windowsView(model)),
      lane(t("live.cache"), "cache",
        blocks(t, model, batches.filter((batch) => !isSynced(batch)), selection)),
      lane(t("live.disk"), "disk", blocks(t, model, batches.filter(isSynced), selection)),
      h("p", { class: "markers" }, /** @type {const} */ (["logStart", "highWatermark", "logEnd"])
        .map((name) => h("span", null, t(`live.${name}`), " ", h("b", null, broker[name]), " ")))),
    lost.length > 0 && lane(t("live.lost"), "lost", blocks(t, model, lost, null)),
    records && lane(t("live.consumer"), "consumer", t("live.read", { count: records.length })));
}

/**
 * The request on its way down, and the response on its way up.
 * @param {Translate} t
 * @param {PlayStep | undefined} step
 */
function wire(t, step) {
  const request = step?.request;
  const has = (/** @type {string} */ type) => step?.events.some((event) => event.type === type);
  /** @type {(way: string, state: string, text: string) => Child} */
  const arrow = (way, state, text) => h("p", { class: `arrow ${way}`, "data-state": state,
    key: request && step?.line }, h("b", null, t(`live.${way}`)), " ", h("span", null, text));
  if (!request) {
    return h("div", { class: "wire" }, arrow("request", "idle", ""), arrow("ack", "idle", ""));
  }
  const { batch, firstSeq, lastSeq, responded, error, baseOffset } = request;
  const sent = t(firstSeq < 0 ? "live.batch" : "live.batch-seq",
    { batch, seq: range(firstSeq, lastSeq) });
  const response = !responded ? t(has("no-answer") ? "live.unasked" : "live.no-response")
    : error === "NONE" ? t("live.offset", { baseOffset }) : error;
  return h("div", { class: "wire" },
    has("request-lost") ? arrow("request", "lost", `${sent}: ${t("live.dropped")}`)
      : arrow("request", "delivered", sent),
    has("ack-lost") ? arrow("ack", "lost", t("live.dropped"))
      : arrow("ack", responded ? "delivered" : "idle", response));
}

/** @param {Model} model */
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
 * @param {Batch[]} batches
 * @param {Selection | null} selection
 */
function blocks(t, { sends, segments, lost }, batches, selection) {
  const hidden = Math.max(batches.length - MAX_BATCHES, 0);
  const isLost = batches === lost;
  return [hidden > 0 && h("small", null, t("live.earlier", { count: hidden })),
    batches.slice(hidden).map((batch) => {
      const { file, pos, size, number } = batch;
      const state = isLost ? batch.isAcked ? "acked-lost" : "lost" : batch.isTorn ? "torn"
        : batch.flips.size > 0 ? "corrupt" : batch.isDuplicate ? "duplicate" : "";
      const values = sends.get(number)?.records?.slice(0, 8).map(({ value }) => value ?? "null");
      return [
        !isLost && pos === 0 && segments.size > 1
          && h("small", { class: "segment" }, t("live.segment", segments.get(file))),
        batchBlock({ key: `${file} ${pos} ${number}`, size, state,
          offsets: range(batch.baseOffset, batch.lastOffset), text: values?.join(", ") ?? "",
          note: t(`live.state.${state}`), isSelected: batch === selection?.selected,
          select: selection !== null && (() => selection.select(batch)) }),
      ];
    })];
}
