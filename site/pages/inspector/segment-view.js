// Draws a segment's batches and damage in file order, and the bytes of a torn batch.

import { range } from "../../ui/bytes/batch-format.js";
import { blockView } from "../../ui/bytes/block-view.js";
import { h } from "../../ui/base/dom.js";

/** @import { FaultItem } from "../../embed/klog.mjs" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { BatchDetail, BatchPage } from "./report.js" */

/** Of a torn batch, at most this many present bytes are drawn, and as many missing ones. */
const MAX_TORN_BYTES = 128;

/**
 * One button for each batch of a page, and for each run of unreadable bytes among them.
 * @param {Translate} t
 * @param {{ pos: number, page: BatchPage }} shown
 * @param {FaultItem[]} faults of this segment
 * @param {{ pos: number | null, set: (pos: number) => void }} selection
 */
export function blocksView(t, { pos: start, page: { batches, next } }, faults, selection) {
  const listed = batches.map((batch) => {
    const [pos, size] = [+batch.pos, +batch.size];
    if (batch.type === "old") {
      return { pos, size, title: `${batch.offset}`, note: `magic ${batch.magic}`, isBad: false };
    }
    const isBad = batch.crc !== "ok";
    return { pos, size, title: range(batch.baseOffset, batch.lastOffset), isBad,
      note: isBad ? t("inspect.corrupt") : batch.codec === "none" ? "" : batch.codec };
  });
  const unreadable = faults
    .map((fault) => ({ pos: +fault.pos, size: +(fault.size ?? fault.unread),
      title: t("inspect.unreadable"), note: "", isBad: true }))
    .filter(({ pos, size }) => size > 0 && pos >= start && pos < (next ?? Infinity)
      && !listed.some((batch) => batch.pos === pos));
  return h("div", { class: "blocks" }, [...listed, ...unreadable].sort((a, b) => a.pos - b.pos)
    .map(({ pos, size, title, note, isBad }) => blockView({
      title: [h("b", null, title), " ", note],
      detail: t("inspect.size", { size }),
      isBad,
      isSelected: pos === selection.pos,
      select: () => selection.set(pos),
    }, { key: pos, vars: { size: Math.min(size, 160) } })));
}

/**
 * The bytes on both sides of a tear: those that reached the file, and holes for the rest.
 * @param {Translate} t
 * @param {BatchDetail} detail
 */
export function tornView(t, { batch: { hex }, size, missing = 0 }) {
  // The detail holds only the start of a long batch.
  const isWhole = hex.length / 2 === size;
  const digits = hex.match(/../g) ?? [];
  const present = isWhole ? digits.slice(-MAX_TORN_BYTES) : digits.slice(0, MAX_TORN_BYTES);
  const ellipsis = h("span", null, "…");
  return h("figure", { class: "torn" },
    h("figcaption", null, t("inspect.torn", { size, missing, whole: size + missing })),
    h("p", { "aria-hidden": true, translate: "no" },
      isWhole && size > MAX_TORN_BYTES && ellipsis,
      present.map((byte) => h("span", null, byte)), !isWhole && ellipsis,
      Array.from({ length: Math.min(missing, MAX_TORN_BYTES) },
        () => h("span", { class: "missing" }, "×")),
      missing > MAX_TORN_BYTES && ellipsis));
}
