// The panel that downloads the script and the segment files that it writes.

import { callPlay } from "../../runtime/calls.js";
import { klogError } from "../../runtime/error.js";
import { CODE, Disclosure, button, statusLine, stopButton } from "../base/controls.js";
import { h } from "../base/dom.js";
import { download } from "../base/export.js";

/** @import { Uses } from "./types.js" */

/** @typedef {{ name: string, bytes: Uint8Array<ArrayBuffer> }} Download */

export class Downloads {
  #parts;

  /** @param {Uses<"t" | "context" | "session">} parts */
  constructor(parts) {
    this.#parts = parts;
    this.panel = new Disclosure(parts.context.update);
    this.exporter = parts.context.addController();
    /** @type {{ script: string, list: Download[] } | null} */
    this.files = null;
  }

  view() {
    return this.panel.render(this.#parts.t("play.download"), () => this.content());
  }

  content() {
    const { exporter } = this;
    const { t, context, session: { script } } = this.#parts;
    const list = this.files?.script === script ? this.files.list : null;
    const prepare = () => exporter.run(async (call) => {
      const run = await callPlay(context.engine, script, { files: true }, call);
      const [error] = run.errors;
      if (error && run.exit === 2) {
        throw klogError("failed", `${error.line}:${error.column}: ${error.message}`);
      }
      this.files = { script, list: /** @type {Download[]} */ (run.files) };
      return { state: "idle", words: t("play.files-ready") };
    });
    return h("div", { class: "task" },
      h("div", { class: "row" },
        button(t("play.download-script"), () => download("scenario.klog", script)),
        button(t("play.download-files"), prepare), stopButton(exporter)),
      (list || exporter.state !== "idle") && statusLine(exporter),
      h("ul", { class: "files" }, list?.map(({ name, bytes }) => h("li", null,
        button(name, () => download(name, bytes), { class: "link", ...CODE }), " ",
        t("play.size", { size: bytes.length })))));
  }
}
