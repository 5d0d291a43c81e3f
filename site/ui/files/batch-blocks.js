// A segment's batches as blocks, each with what the damage has done to it.

import { range } from "../bytes/batch-format.js";
import { blockView } from "../bytes/block-view.js";
import { h } from "../base/dom.js";
import { commas } from "../base/i18n.js";
import { revealMarker } from "./reveal.js";

/** @import { Recovery, RecoveryBatch } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */

/** Of a longer segment, this many batches around the selected one are drawn. */
const MAX_BLOCKS = 100;

/**
 * @param {Translate} t
 * @param {Recovery} recovery
 * @param {RecoveryBatch} selected
 * @param {(pos: number) => void} select
 */
export function batchBlocksView(t, { batches, kept }, selected, select) {
  const index = batches.indexOf(selected);
  const half = MAX_BLOCKS / 2;
  const around = Math.floor(index / half) * half - half / 2;
  const start = Math.max(Math.min(around, batches.length - MAX_BLOCKS), 0);
  const shown = batches.slice(start, start + MAX_BLOCKS);

  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    const targets = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0,
      End: batches.length - 1 };
    const target = batches[Reflect.get(targets, event.key)];
    if (!target || event.altKey || event.metaKey) return;
    event.preventDefault();
    select(target.pos);
  };
  const total = shown.reduce((sum, { size }) => sum + size, 0);
  const blocks = shown.map((batch) => oneBlock(t, batch, {
    share: batch.size / total,
    isKept: batch.pos < kept,
    isSelected: batch === selected,
    select: () => select(batch.pos),
  }));
  return [
    h("div", { class: "blocks files-box", role: "toolbar", "aria-label": t("files.batches"),
      onkeydown }, blocks),
    shown.length < batches.length && h("p", { class: "files-note" },
      t("files.some-batches", { from: start + 1, to: start + MAX_BLOCKS, count: batches.length })),
  ];
}

/**
 * @param {Translate} t
 * @param {RecoveryBatch} batch
 * @param {{ share: number, isKept: boolean, isSelected: boolean, select: () => void }} how
 */
function oneBlock(t, batch, { share, isKept, isSelected, select }) {
  const { pos, size, first, last, state } = batch;
  const title = first === undefined || last === undefined ? "?" : range(first, last);
  const word = t(`files.state.${state}`);
  const isPlain = isKept && state === "intact";
  const isDropped = !isKept && state !== "cut";
  const kind = isPlain ? "plain" : isDropped ? "dropped" : "changed";
  const label = t(`files.block.${kind}`, { offsets: title, size, state: word });
  return blockView({
    title: [h("b", null, title), isSelected && revealMarker(pos)],
    detail: isPlain ? commas(size) : word,
    isBad: isDropped,
    isSelected,
    select,
  }, { "aria-label": label, title: label, tabindex: isSelected ? 0 : -1, "data-state": state,
    vars: { size, share, letters: title.length } });
}
