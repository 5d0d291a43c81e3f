// Batches as blocks, and one batch as named bytes. The playground and the inspector share them.

import { CODE } from "./controls.js";
import { h } from "./dom.js";
import { shorten } from "./i18n.js";

/** @import { PlayStep } from "../embed/klog.mjs" */
/** @import { Translate } from "./types.js" */

/** @typedef {NonNullable<PlayStep["batch"]>} BatchBytes */

/** More bytes than this are not drawn. */
const MAX_BYTES = 1024;
/** The CRC covers a batch from this byte on. */
const CRC_START = 21;

/** @type {[group: string, fields: RegExp][]} who writes each field; the rest is payload */
const GROUPS = [
  ["broker", /^(baseOffset|partitionLeaderEpoch)$/],
  ["crc", /^crc$/],
  ["producer", /^(producer|baseSequence)/],
  ["time", /timestamp/i],
  ["counts", /Count$|offsetDelta$/i],
  ["framing", /length$|magic|attributes$/i],
];

/**
 * Formats a range of offsets or sequences.
 * @param {number | string} first
 * @param {number | string} last
 */
export const range = (first, last) => first === last ? `${first}` : `${first}..${last}`;

/**
 * A batch, as wide as it has bytes. With `select` it is a button.
 * @param {object} batch
 * @param {string} batch.key
 * @param {number} batch.size
 * @param {string} batch.offsets
 * @param {string} batch.text
 * @param {string} batch.note its state, in words
 * @param {string} batch.state
 * @param {boolean} [batch.isSelected]
 * @param {(() => void) | false} [batch.select]
 */
export function batchBlock({ key, size, offsets, text, note, state, isSelected = false, select }) {
  return h(select ? "button" : "span", { key, class: "batch", "data-state": state, vars: { size },
    ...select && { type: "button", "aria-pressed": isSelected, onclick: select } },
  h("span", { translate: "no" }, h("b", null, offsets), " ", shorten(text)),
  note && [" ", h("small", null, note)]);
}

/**
 * Scrolls to newly opened bytes if they are below the window, as on a phone.
 * @param {Element} heading
 */
const reveal = (heading) => requestAnimationFrame(() => {
  if (heading.getBoundingClientRect().top > window.innerHeight - 150) {
    heading.scrollIntoView({ block: "center" });
  }
});

/**
 * A batch's bytes, field by field. With `pick`, the reader can select one byte.
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {{ pos: number | null, set: (pos: number) => void } | false} [pick]
 */
export function bytesView(t, { file, pos: start, hex, fields }, pick) {
  const end = start + Math.min(hex.length / 2, MAX_BYTES);
  /** @type {(pos: number, name: string) => import("./dom.js").Child} */
  const byte = (pos, name) => {
    const digits = hex.slice(2 * (pos - start), 2 * (pos - start + 1));
    return !pick ? h("span", null, digits) : h("label", null,
      h("input", { type: "radio", name: "byte", checked: pos === pick.pos,
        "aria-label": t("bytes.byte", { pos, name, digits }), onchange: () => pick.set(pos) }),
      digits);
  };
  const rows = fields.filter(({ pos }) => pos < end).map(({ name, pos, size, value }) => {
    const group = GROUPS.find(([, names]) => names.test(name))?.[0] ?? "payload";
    return h("li", { "data-group": group, class: pos - start >= CRC_START && "covered" },
      h("span", { class: "name" }, h("code", CODE, name), " ",
        h("small", null, t(`bytes.${group}`))),
      h("span", { class: "value", translate: "no" }, shorten(value)),
      h("span", { class: "hex", ...CODE }, Array.from({ length: Math.min(size, end - pos) },
        (_, i) => byte(pos + i, name))));
  });
  const isCut = fields.some(({ pos, size }) => pos + size > end);
  return [h("p", { key: `${file} ${start}`, mount: reveal },
    t("bytes.position", { pos: start }), " ", h("code", CODE, file)),
  h("ol", { class: "fields" }, rows),
  h("p", { class: "note" }, t("bytes.crc-covers"),
    isCut && ` ${t("bytes.truncated", { count: end - start })}`)];
}
