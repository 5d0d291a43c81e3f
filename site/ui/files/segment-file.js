// A segment that the reader can damage, with what recovery would then keep.

import { callRecovery } from "../../runtime/calls.js";
import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { commas } from "../base/i18n.js";
import { batchBlocksView } from "./batch-blocks.js";
import { byteGridView } from "./byte-grid.js";
import { DamagedFile } from "./damage.js";
import { NewestAnswer } from "./newest-answer.js";
import { describeRecovery } from "./sentence.js";

/** @import { Recovery } from "../../runtime/internal.js" */
/** @import { FilesContext, RunFile } from "./files.js" */

/** A longer batch is shown a page at a time. */
const PAGE_BYTES = 512;

export class SegmentFile {
  #context;
  #file;
  /** @type {NewestAnswer<Recovery>} */
  #recovery;
  /** The position of the current byte, whose batch is the selected one. */
  #cursor = 0;
  #move = { pos: 0, count: 0 };

  /**
   * @param {FilesContext} context
   * @param {RunFile} file which is not empty
   */
  constructor(context, { name, bytes }) {
    this.#context = context;
    this.#file = new DamagedFile(bytes);
    const files = context.files.map((file) => file.name).join("\n");
    this.#recovery = new NewestAnswer((call) => {
      const request = { name, files, ...this.#page() };
      return callRecovery(context.engine, { original: bytes, damaged: this.bytes }, request, call);
    }, context.update);
    this.#recovery.refresh();
  }

  /** The file as it is shown. */
  get bytes() {
    return this.#file.bytes;
  }

  view() {
    const { t } = this.#context;
    const recovery = this.#recovery.value;
    const selected = this.#selectedBatch();
    if (!recovery || !selected) return this.#recovery.placeholderView(t);
    const moveTo = (/** @type {number} */ pos) => this.#change(() => this.#moveTo(pos));
    return [
      batchBlocksView(t, recovery, selected, moveTo),
      this.#cutView(),
      this.#sentenceView(recovery),
      byteGridView(t, { file: this.#file, page: this.#page(), fields: recovery.fields,
        cursor: this.#cursor, move: this.#move, moveTo, press: (pos) => this.#press(pos) }),
    ];
  }

  #cutView() {
    const { t } = this.#context;
    const { original, bytes, canUndo } = this.#file;
    const oninput = (/** @type {any} */ { target }) => this.#change(() => {
      this.#file.cut(target.valueAsNumber);
      this.#moveTo(target.valueAsNumber);
    });
    // The page shows the value, and the slider itself announces it.
    const value = h("b", { "aria-hidden": true, vars: { letters: commas(original.length).length } },
      commas(bytes.length));
    return h("div", { class: "files-cut" },
      h("label", null, h("span", null, t("files.cut")),
        h("input", { type: "range", min: 0, max: original.length, value: String(bytes.length),
          "aria-valuetext": t("files.cut-value", { size: bytes.length, whole: original.length }),
          oninput }),
        value),
      button(t("files.undo"), () => this.#change(() => this.#file.undo()),
        { class: "tool", disabled: !canUndo }));
  }

  /** @param {Recovery} recovery */
  #sentenceView(recovery) {
    const { t } = this.#context;
    const { outcome, reasons, isDamaged } = describeRecovery(t, recovery);
    return h("div", { class: "files-sentence" },
      h("p", { role: "status", "aria-busy": this.#recovery.isBusy },
        h("b", { class: isDamaged && "is-damaged" }, outcome), " ", reasons.join(" ")),
      !isDamaged && h("p", { class: "files-note" }, t("files.hint")));
  }

  #selectedBatch() {
    return this.#recovery.value?.batches.find(({ pos, size }) => this.#cursor < pos + size);
  }

  /** Returns the positions of the bytes that are drawn. */
  #page() {
    const batch = this.#selectedBatch();
    // Until the batches are known, ask for the fields of every page that could have the cursor.
    if (!batch) return { from: this.#cursor - PAGE_BYTES, to: this.#cursor + PAGE_BYTES };
    const from = this.#cursor - (this.#cursor - batch.pos) % PAGE_BYTES;
    return { from, to: Math.min(from + PAGE_BYTES, batch.pos + batch.size) };
  }

  /** @param {number} pos */
  #moveTo(pos) {
    this.#cursor = Math.max(Math.min(pos, this.#file.original.length - 1), 0);
    this.#move = { pos: this.#cursor, count: this.#move.count + 1 };
  }

  /** @param {number} pos */
  #press(pos) {
    this.#change(() => {
      this.#cursor = pos;
      if (pos < this.bytes.length) this.#file.flip(pos);
    });
  }

  /**
   * Makes a change, and asks the engine again if the bytes or their page have changed.
   * @param {() => void} action
   */
  #change(action) {
    const { bytes } = this;
    const { from } = this.#page();
    action();
    if (this.bytes !== bytes || this.#page().from !== from) this.#recovery.refresh();
    this.#context.update();
  }
}
