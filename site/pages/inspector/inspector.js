// <klog-inspector>, on inspect.html: checks the reader's own segment files in a worker.

import styles from "./inspector.css";
import { adoptStyles } from "../../embed/element/host-page.js";
import { bytesView } from "../../ui/bytes/batch-view.js";
import { Controller, IDLE } from "../../ui/base/controller.js";
import { CODE, button, select, statusLine, stopButton, table } from "../../ui/base/controls.js";
import shellStyles from "../../ui/css/shell.css";
import { h, render } from "../../ui/base/dom.js";
import { views } from "../../ui/views.js";
import { workerEngine } from "../worker-engine.js";
import { droppedFiles } from "./dropped-files.js";
import { repairView } from "./repair-view.js";
import { blocksView, tornView } from "./segment-view.js";
import { verdictOf } from "./verdict.js";

/** @import { Method } from "../../runtime/internal.js" */
/** @import { Call, Outcome, Translate } from "../../ui/types.js" */
/** @import { Choice } from "./dropped-files.js" */
/** @import { BatchDetail, BatchPage, Report, Segment } from "./report.js" */

const SAMPLES = ["sound", "torn", "corrupt"];

/** @type {(host: HTMLElement, page: { t: Translate }) => Inspector} */
export const enableInspector = (host, { t }) => new Inspector(host, t);

class Inspector {
  /**
   * @param {HTMLElement} host
   * @param {Translate} t
   */
  constructor(host, t) {
    this.t = t;
    this.root = host.attachShadow({ mode: "open" });
    this.engine = workerEngine("inspector", 0);
    this.controller = new Controller({ t, onChange: () => this.render() });
    /** @type {File[]} */
    this.files = [];
    /** @type {Report | null} */
    this.report = null;
    /** @type {Outcome} */
    this.summary = IDLE;
    /** @type {{ segment: Segment, pos: number, page: BatchPage } | null} */
    this.shown = null;
    /** @type {BatchDetail | null} */
    this.detail = null;
    /** @type {BatchDetail | null} the torn last batch of the first damaged segment */
    this.torn = null;
    adoptStyles(this.root, [shellStyles, views.styles, styles]);
    // A file dropped beside the element would otherwise replace the page.
    window.addEventListener("dragover", (event) => event.preventDefault());
    window.addEventListener("drop", (event) => {
      event.preventDefault();
      if (event.dataTransfer) {
        const choice = droppedFiles(event.dataTransfer);
        this.open(() => choice);
      }
    });
    this.render();
  }

  /**
   * @param {Method} method
   * @param {unknown[]} args
   * @param {Call} call
   */
  async call(method, args, call) {
    await this.engine.start(call);
    const onProgress = (/** @type {object} */ progress) =>
      call.signal.aborted || this.controller.set("running", this.t("inspect.progress", progress));
    return JSON.parse(`${(await this.engine.call(method, args, { ...call, onProgress })).json}`);
  }

  /** @param {string} kind */
  openSample(kind) {
    this.open(async (call) => {
      /** @type {{ name: string, hex: string }} */
      const { name, hex } = await this.call("sample", [kind], call);
      const bytes = Uint8Array.from(hex.match(/../g) ?? [], (digits) => parseInt(digits, 16));
      return { files: [new File([bytes], name)], folders: [] };
    });
  }

  /** @param {(call: Call) => Choice | Promise<Choice>} choose */
  open(choose) {
    this.controller.stop();
    void this.controller.run(async (call) => {
      const { files, folders } = await choose(call);
      call.signal.throwIfAborted();
      if (files.length + folders.length === 0) return this.summary;
      this.report = this.shown = this.detail = this.torn = null;
      this.summary = IDLE;
      /** @type {Report | null} */
      const report = files.length > 0 ? await this.call("report", [files], call) : null;
      const { faults = 0, unchecked = [], segments = [] } = report ?? {};
      const summary = verdictOf(this.t, { faults, checked: files.length - unchecked.length,
        unchecked: [...unchecked, ...folders] });
      Object.assign(this, { files, report, summary });
      const segment = segments.find(({ repair }) => repair) ?? segments[0];
      if (report && segment) {
        await this.loadPage(segment, 0, call);
        await this.loadTornBatch(report, segment, call);
      }
      return summary;
    });
  }

  /** @param {string} name */
  file(name) {
    return /** @type {File} */ (this.files.find((file) => file.name === name));
  }

  /**
   * @param {Segment} segment
   * @param {number} pos
   * @param {Call} call
   */
  async loadPage(segment, pos, call) {
    // The report has the first page, unless it ran out of room.
    const page = pos === 0 && segment.page.next !== 0 ? segment.page
      : await this.call("batches", [this.file(segment.file.file), pos], call);
    this.shown = { segment, pos, page };
  }

  /**
   * @param {Report} report
   * @param {Segment} segment
   * @param {Call} call
   */
  async loadTornBatch(report, { file: { file, size } }, call) {
    const last = faultsOf(report, file).findLast(({ pos }) => +pos < +size);
    if (!last) return;
    /** @type {BatchDetail} */
    const detail = await this.call("batch", [this.file(file), +last.pos], call);
    this.torn = detail.missing ? detail : null;
  }

  /**
   * @param {Segment} segment
   * @param {number} pos
   */
  showPage(segment, pos) {
    this.detail = null;
    void this.controller.run((call) => this.loadPage(segment, pos, call).then(() => this.summary));
  }

  /**
   * @param {string} name
   * @param {number} pos
   */
  showBatch(name, pos) {
    void this.controller.run(async (call) => {
      this.detail = await this.call("batch", [this.file(name), pos], call);
      return this.summary;
    });
  }

  render() {
    const { t, controller, report, shown, detail } = this;
    const onchange = (/** @type {any} */ { target }) => {
      const files = [...target.files];
      this.open(() => ({ files, folders: [] }));
      target.value = ""; // so that the same file can be chosen again
    };
    render(this.root, h("div", { class: "ui inspector" },
      h("label", { class: "drop" }, t("inspect.choose"),
        h("input", { type: "file", multiple: true, onchange })),
      h("div", { class: "row", role: "group", "aria-label": t("inspect.samples") },
        h("span", { "aria-hidden": true }, t("inspect.samples")),
        SAMPLES.map((kind) => button(t(`inspect.sample.${kind}`), () => this.openSample(kind)))),
      h("div", { class: "task feedback" }, statusLine(controller), stopButton(controller)),
      report && this.findings(report),
      report && this.repairs(report),
      report && shown && this.segment(report, shown),
      detail && h("div", { class: "bytes", role: "group", "aria-label": t("play.bytes") },
        bytesView(t, detail.batch),
        detail.error && h("p", { class: "alert", lang: "en" }, detail.error),
        detail.records.length > 0 && table(t("inspect.records"), ["offset", "key", "value"],
          detail.records.map((r) => [r.offset, r.key ?? r.keyHex ?? "null",
            r.coordinatorEpoch === undefined ? r.marker ?? r.value ?? r.valueHex ?? "null"
              : `${r.marker}, coordinator epoch ${r.coordinatorEpoch}`])))));
  }

  /** @param {Report} report */
  findings({ findings, findingCount, segments }) {
    const { t, torn } = this;
    return [
      findings.length > 0 && h("ul", { class: "findings", "aria-label": t("inspect.findings") },
        findings.map((item) => h("li", { "data-type": item.type },
          // A fault's message names its file already.
          item.type !== "fault" && h("code", CODE, item.file), " ",
          t(`inspect.${item.type}`, item), " ", item.type === "fault"
          && segments.some(({ file }) => file.file === item.file && +item.pos < +file.size)
          && button(t("inspect.show"), () => this.showBatch(item.file, +item.pos),
            { class: "link" }),
          item.type === "fault" && torn && torn.batch.file === item.file
          && torn.batch.pos === +item.pos && tornView(t, torn)))),
      findingCount > findings.length
        && h("p", null, t("inspect.more", { count: findingCount - findings.length })),
    ];
  }

  /** @param {Report} report */
  repairs({ segments }) {
    const { t } = this;
    return segments.some(({ repair }) => repair) && [
      h("h2", null, t("inspect.repairs")),
      segments.map(({ file, repair }) => repair && repairView(t, this.file(file.file), repair)),
    ];
  }

  /**
   * @param {Report} report
   * @param {NonNullable<Inspector["shown"]>} shown
   */
  segment(report, shown) {
    const { t, detail } = this;
    const [{ segments }, { segment, pos, page: { next } }] = [report, shown];
    const name = segment.file.file;
    const start = segment.index.findLast((entry) => entry.pos <= pos)?.pos ?? 0;
    return [
      h("h2", null, t("inspect.batches")),
      h("div", { class: "row" },
        select(t("inspect.segment"), `${segments.indexOf(segment)}`,
          segments.map(({ file }, i) => [`${i}`, file.file]),
          (i) => this.showPage(segments[+i] ?? segment, 0)),
        segment.index.length > 1 && select(t("inspect.from"), `${start}`,
          segment.index.map((entry) => [`${entry.pos}`, `${entry.baseOffset}`]),
          (from) => this.showPage(segment, +from)),
        (pos > 0 || next !== null) && button(t("inspect.next"),
          () => this.showPage(segment, next ?? 0), { disabled: next === null })),
      h("p", null, t("inspect.summary", { ...segment.end, size: segment.file.size })),
      blocksView(t, shown, faultsOf(report, name), {
        pos: detail?.batch.file === name ? detail.batch.pos : null,
        set: (at) => this.showBatch(name, at),
      }),
    ];
  }
}

/**
 * @param {Report} report
 * @param {string} name of a file
 */
const faultsOf = ({ findings }, name) =>
  findings.flatMap((item) => item.type === "fault" && item.file === name ? [item] : []);
