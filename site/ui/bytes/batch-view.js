// A batch as named bytes, for the playground, the inspector and the Files tab.

import { HEADER_SIZE } from "./batch-format.js";
import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";
import { shorten } from "../base/i18n.js";

/** @import { PlayStep } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */

/** @typedef {NonNullable<PlayStep["batch"]>} BatchBytes */
/** @typedef {{ pos: number | null, set: (pos: number) => void }} Picker the selected byte */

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
 * Scrolls to newly opened bytes if they are below the window, as on a phone.
 * @param {Element} heading
 */
const reveal = (heading) => requestAnimationFrame(() => {
  if (heading.getBoundingClientRect().top > window.innerHeight - 150) {
    heading.scrollIntoView({ block: "center" });
  }
});

/** @param {string} field */
export const groupOf = (field) => GROUPS.find(([, names]) => names.test(field))?.[0] ?? "payload";

/**
 * A field's name, and what kind of field it is.
 * @param {Translate} t
 * @param {string} name
 */
export const fieldNameView = (t, name) =>
  h("span", { class: "name" }, h("code", CODE, name), " ",
    h("small", null, t(`bytes.${groupOf(name)}`)));

/**
 * Returns the two digits of each byte of a field, as far as they are drawn.
 * @param {BatchBytes} batch
 * @param {BatchBytes["fields"][number]} field
 * @returns {string[]}
 */
const digitsOf = ({ hex, pos: start }, { pos, size }) =>
  hex.slice(2 * (pos - start), 2 * Math.min(pos - start + size, MAX_BYTES)).match(/../g) ?? [];

/**
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {BatchBytes["fields"][number]} field
 * @param {import("../base/dom.js").Child} bytes
 */
const fieldView = (t, batch, { name, pos, value }, bytes) =>
  h("li", { "data-group": groupOf(name), "data-field": name,
    class: pos - batch.pos >= CRC_START && "covered" },
  fieldNameView(t, name),
  h("span", { class: "value", translate: "no" }, shorten(value)),
  h("span", { class: "hex", ...CODE }, bytes));

/**
 * The list of a batch's fields.
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {(field: BatchBytes["fields"][number]) => import("../base/dom.js").Child} bytes
 */
function fieldsView(t, batch, bytes) {
  const { pos: start, hex, fields } = batch;
  const rows = fields.filter(({ pos }) => pos - start < MAX_BYTES)
    .map((field) => fieldView(t, batch, field, bytes(field)));
  const count = Math.min(hex.length / 2, MAX_BYTES);
  return [h("ol", { class: "fields" }, rows),
    h("p", { class: "note" }, t("bytes.crc-covers"),
      fields.some(({ pos, size }) => pos + size > start + count)
        && ` ${t("bytes.truncated", { count })}`)];
}

/**
 * @param {Picker} pick
 * @param {string} group
 * @param {string} label
 * @param {{ pos: number, digits: string }} byte
 */
const choiceView = (pick, group, label, { pos, digits }) => h("label", null,
  h("input", { type: "radio", name: group, checked: pos === pick.pos, "aria-label": label,
    onchange: () => pick.set(pos) }), digits);

/**
 * The first bytes of one record's value, which the list of fields has only after the whole header.
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {number} offset
 * @param {Picker} pick
 */
export function valueView(t, batch, offset, pick) {
  const delta = offset - Number(batch.fields[0]?.value);
  let isOwn = false;
  const field = batch.fields.find(({ name, value }) => {
    if (name === "offsetDelta") isOwn = Number(value) === delta;
    return isOwn && name === "value";
  });
  const bytes = !field ? [] : digitsOf(batch, field).slice(0, 8)
    .map((digits, i) => ({ pos: field.pos + i, digits }));
  return field && bytes.length > 0 && h("ul", { class: "fields own" }, fieldView(t, batch, field,
    bytes.map((byte) => choiceView(pick, "value-byte", t("play.value-byte", byte), byte))));
}

/**
 * A batch's bytes, field by field. With `pick`, the reader can select one byte.
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {Picker | false} [pick] a playground's, whose stage must stay in view; without it, the
 *   page scrolls to the bytes
 */
export const bytesView = (t, batch, pick) => [
  h("p", { key: `${batch.file} ${batch.pos}`, mount: pick === undefined ? reveal : null },
    t("bytes.position", batch), " ", h("code", CODE, batch.file)),
  fieldsView(t, batch, (field) => digitsOf(batch, field).map((digits, i) => {
    const pos = field.pos + i;
    return !pick ? h("span", null, digits)
      : choiceView(pick, "byte", t("bytes.byte", { ...field, pos, digits }), { pos, digits });
  })),
];

/**
 * The fields that have just changed, the bytes of the header and of the records, and all fields.
 * A byte is marked if it differs from that of the same field in the previous batch, so one that
 * has only moved is not.
 * @param {Translate} t
 * @param {BatchBytes} batch
 * @param {BatchBytes | null} [previous]
 */
export function dumpView(t, batch, previous) {
  const fields = batch.fields.filter(({ pos }) => pos - batch.pos < MAX_BYTES);
  const unmatched = previous?.fields.slice(0, MAX_BYTES) ?? [];
  const bytes = new Map(fields.map((field) => {
    const at = unmatched.findIndex(({ name }) => name === field.name);
    const [old] = at < 0 ? [] : unmatched.splice(at, 1);
    const before = previous && old ? digitsOf(previous, old) : [];
    return [field, digitsOf(batch, field).map((digits, i) =>
      h(previous && digits !== before[i] ? "mark" : "span", null, digits))];
  }));
  const changed = fields.filter((field) => bytes.get(field)?.some(({ tag }) => tag === "mark"));
  // The records come first, because that is where the reader has typed.
  const firstRecord = batch.pos + HEADER_SIZE;
  changed.sort((a, b) => Number(a.pos < firstRecord) - Number(b.pos < firstRecord));
  const size = batch.hex.length / 2;
  /** @param {BatchBytes["fields"]} some */
  const dump = (some) => h("p", { class: "dump", "aria-hidden": true }, some.map((field) =>
    h("span", { "data-group": groupOf(field.name) },
      h("span", { class: "hex" }, bytes.get(field)))));
  return [
    h("div", { class: "changed", role: "group", tabindex: 0, "aria-label": t("bytes.changes") },
      h("p", { class: "note" }, t(changed.length > 0 ? "bytes.changes" : "bytes.no-changes")),
      h("ul", { class: "fields" },
        changed.map((field) => fieldView(t, batch, field, bytes.get(field))))),
    h("b", null, t("bytes.header", { size: HEADER_SIZE })),
    dump(fields.filter(({ pos }) => pos < firstRecord)),
    h("b", null, t("bytes.records", { size: size - HEADER_SIZE })),
    dump(fields.filter(({ pos }) => pos >= firstRecord)),
    h("p", { class: "note" }, t("bytes.size", { size }),
      previous && ` ${t("bytes.changed")}`),
    fieldsView(t, batch, (field) => bytes.get(field)),
  ];
}
