// The bytes of the selected batch, with the button that flips one, and those of the newest batch.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { card } from "./frame.js";
import { Lazy } from "../base/lazy.js";

/** @import { BatchReader } from "./batch-reader.js" */
/** @import { Uses } from "./types.js" */

export const lazyBatchView = new Lazy(() => import("../bytes/batch-view.js"));

/**
 * @param {Uses<"t" | "context">} parts
 * @param {BatchReader["newest"]} newest
 * @param {boolean} isFixed it keeps one height and scrolls, because Run stands below it
 */
export const newestView = ({ t, context }, [bytes, previous], isFixed) =>
  (bytes || isFixed)
  && h("div", { part: "batch", class: isFixed ? "newest fixed" : "newest", role: "group",
    "aria-label": t("play.newest"), tabindex: isFixed && 0 },
  bytes ? lazyBatchView.view(t, context.update, ({ dumpView }) => dumpView(t, bytes, previous))
    : h("p", { class: "note" }, t("play.no-batch")));

/**
 * In an exercise of the course, the bytes may open below the window.
 * @param {HTMLElement} marker which follows the bytes of the record's value
 */
const revealValue = (marker) => queueMicrotask(() =>
  marker.closest(".aids")?.querySelector(".fields.own")?.scrollIntoView({ block: "nearest" }));

export class SelectedBytes {
  #parts;
  #batches;
  /** @type {number | null} the position of the selected byte */
  #byte = null;

  /**
   * @param {Uses<"t" | "context" | "player">} parts
   * @param {BatchReader} batches
   */
  constructor(parts, batches) {
    this.#parts = parts;
    this.#batches = batches;
  }

  view() {
    const { t, player, context } = this.#parts;
    const bytes = this.#batches.selected;
    if (!bytes) {
      return h("p", { class: "note select-record" }, !player.selected ? t("play.select-batch")
        : !this.#batches.isBusy && t("play.no-bytes"));
    }
    const pos = this.#byte !== null && this.#byte >= bytes.pos
      && this.#byte < bytes.pos + bytes.hex.length / 2 ? this.#byte : null;
    const set = (/** @type {number} */ byte) => {
      this.#byte = byte;
      context.update();
    };
    // These buttons disappear with the card, so they hand the focus to the scrubber.
    const leave = (/** @type {() => unknown} */ action) => () => {
      action();
      /** @type {HTMLElement | null | undefined} */ (
        context.host.shadowRoot?.querySelector(".transport input"))?.focus();
      context.host.shadowRoot?.querySelector(".work .player-box")
        ?.scrollIntoView({ block: "nearest" });
    };
    const flip = leave(() => pos !== null && this.#batches.flip(pos));
    const { recording, selected, time } = player;
    const [, copy] = [...recording?.stateAt(Math.ceil(time)).copies ?? []].find(([id, each]) =>
      selected?.copy ? id === selected.copy : each.record === selected?.record) ?? [];
    const pick = bytes.canFlip && { pos, set };
    const fields = lazyBatchView.view(t, context.update, ({ valueView, bytesView }) =>
      [pick && valueView(t, bytes, Number(copy?.offset), pick),
        h("i", { key: bytes.pos, mount: revealValue }), bytesView(t, bytes, pick)]);
    return card({ title: t("play.bytes"),
      tools: button(t("play.close"), leave(() => player.select(null)), { class: "tool" }),
      props: { part: "bytes", class: "card bytes", role: "group", "aria-label": t("play.bytes") } },
    h("div", { class: "body" }, fields,
      bytes.canFlip ? h("div", { class: "flip" },
        button(t("play.flip"), flip, { disabled: pos === null }),
        h("small", null, t(pos === null ? "play.select-byte" : "play.selected-byte", { pos })))
        : h("p", { class: "note" }, t("play.cannot-flip"))));
  }
}
