// A file that is not a segment. It can be read, but not damaged.

import { callInspect } from "../../runtime/calls.js";
import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";
import { digitsOf } from "./byte-grid.js";
import { NewestAnswer } from "./newest-answer.js";

/** @import { FilesContext, RunFile } from "./files.js" */

/** More bytes than this are only in the download. */
const MAX_BYTES = 4096;
/** A control character other than a tab or a line break, or a byte that is not UTF-8. */
const BINARY = /[^\P{Cc}\t\r\n]|\uFFFD/u;

export class OtherFile {
  #t;
  /** @type {string} its text, or its bytes in hex */
  #content;
  /** @type {NewestAnswer<string> | null} what klog dump prints for a binary file */
  #dump = null;

  /**
   * @param {FilesContext} context
   * @param {RunFile} file
   */
  constructor({ t, engine, update }, { name, bytes }) {
    this.#t = t;
    this.bytes = bytes;
    const start = bytes.subarray(0, MAX_BYTES);
    this.#content = new TextDecoder().decode(start, { stream: start.length < bytes.length });
    if (BINARY.test(this.#content)) {
      this.#content = Array.from(start, digitsOf).join(" ");
      this.#dump = new NewestAnswer(
        async (call) => entriesOf(await callInspect(engine, bytes, { name }, call), name), update);
      this.#dump.refresh();
    }
  }

  view() {
    const t = this.#t;
    if (this.bytes.length === 0) return h("p", null, t("files.empty"));
    const dump = this.#dump;
    return [
      dump?.value === null ? dump.placeholderView(t) : dump?.value && textView(dump.value),
      textView(this.#content),
      h("p", { class: "files-note" },
        this.bytes.length > MAX_BYTES && `${t("files.truncated", { count: MAX_BYTES })} `,
        t("files.read-only")),
    ];
  }
}

/** @param {string} text */
const textView = (text) => h("pre", CODE, text);

/**
 * Returns the lines of a dump that are the file's entries. Its notes would be about the files that
 * the engine was not given, such as an index's segment.
 * @param {{ text: string, exit: number }} dump
 * @param {string} name
 */
const entriesOf = ({ text, exit }, name) => exit !== 0 ? "" : text.split("\n")
  .filter((line) => line && !line.startsWith("note:"))
  .map((line) => line.replace(`${name}: `, ""))
  .join("\n");
