// The readers in the live picture: a fetch, consumers, and a lookup in the index.

import { batchBlock, range } from "../batch-view.js";
import { CODE } from "../controls.js";
import { h } from "../dom.js";
import { lane, markers, newest, recordText } from "./lanes.js";

/** @import { PlayConsumer } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Model } from "./model.js" */

/** Index entries are drawn up to this far from the one that was used. */
const NEAR_ENTRIES = 8;

/**
 * A block that is as wide as its text.
 * @type {(offsets: unknown, text: string, state: string, note: string) => Child}
 */
const chip = (offsets, text, state, note) =>
  batchBlock({ key: "", size: 0, offsets: `${offsets}`, text, state, note, fitsText: true });

/**
 * @param {Translate} t
 * @param {(PlayConsumer["polled"][number] & { repeated?: boolean })[]} records
 */
const chips = (t, records, state = "") => newest(t, records, (record) =>
  record.repeated ? chip(record.offset, recordText(record), "duplicate", t("live.repeated"))
    : chip(record.offset, recordText(record), state, ""));

/**
 * A fetch that is waiting, or that the last action completed.
 * @param {Translate} t
 * @param {Model} model
 */
export function fetchView(t, { fetch, action }) {
  if (!fetch) return null;
  const { error, records, minBytes = 1, deadlineMs } = fetch;
  // A consumer shows the records of its poll itself.
  if (error !== "PENDING" && (!action?.fetch || action.consumer && error === "NONE")) return null;
  const seconds = (Number(deadlineMs) - Number(action?.nowMs)) / 1000;
  return lane(t("live.consumer"), "consumer",
    h("p", { "data-error": error }, error === "PENDING"
      ? t("live.parked", { ...fetch, minBytes, seconds })
      : error === "NONE" ? t("live.read", { count: records.length }) : h("code", CODE, error)),
    chips(t, records));
}

/**
 * @param {Translate} t
 * @param {Model} model
 */
export const consumerViews = (t, { consumers }) => [...consumers.values()].map((consumer) => {
  const title = t("live.consumer-name", consumer);
  return h("div", { class: "node reader", role: "group", "aria-label": title },
    h("b", null, title), markers(t, consumer, ["position", "committed"]),
    lane(t("live.polled"), "cache", chips(t, consumer.polled)),
    lane(t("live.processed"), "disk", chips(t, consumer.processed)),
    consumer.lost.length > 0 && lane(t("live.lost"), "lost", chips(t, consumer.lost, "lost")));
});

/**
 * @param {Translate} t
 * @param {Model} model
 */
export function lookupView(t, { action, brokers, leader }) {
  const lookup = action?.lookup;
  if (!lookup) return null;
  const { file, entries, entry, scanned, pos, size, segmentBytes } = lookup;
  const broker = brokers.get(/--on (\w)/.exec(action.command)?.[1] ?? "") ?? leader;
  const { batches = [], baseOffset } = broker.segments.get(file) ?? {};
  const first = Math.max(entry - NEAR_ENTRIES, 0);
  const near = entries.slice(first, entry + 1 + NEAR_ENTRIES);
  const start = scanned[0] ?? pos;
  const title = t("live.lookup", { ...lookup, baseOffset });
  return h("div", { class: "node reader", role: "group", "aria-label": title }, h("b", null, title),
    lane(t("live.index"), "index", first > 0 && "…",
      near.map((each, i) => first + i === entry
        ? chip(each.offset, `→ ${each.pos}`, "found", t("live.used"))
        : chip(each.offset, `→ ${each.pos}`, "", "")),
      first + near.length < entries.length && "…",
      entry < 0 && h("p", null, t("live.no-entry"))),
    lane(t("live.scanned"), "index", newest(t, batches.filter((each) => scanned.includes(each.pos)),
      (each) => chip(range(each.baseOffset, each.lastOffset), `@ ${each.pos}`,
        each.pos === pos ? "found" : "scanned", each.pos === pos ? t("live.found") : ""))),
    h("div", { class: "file-bar", "aria-hidden": true },
      Object.entries({ before: start, scanned: pos - start, found: size,
        after: segmentBytes - pos - size }).map(([state, bytes]) =>
        bytes > 0 && h("span", { "data-state": state, vars: { share: bytes / segmentBytes } }))),
    h("p", null, t("live.bytes-read",
      { ...lookup, total: lookup.indexBytes + lookup.headerBytes + lookup.batchBytes })));
}
