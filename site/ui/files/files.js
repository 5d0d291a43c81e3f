// The panel of a card's Files tab: the files that a run has left, to read, damage and download.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { download } from "../base/export.js";
import { icon } from "../stage/shapes.js";
import { OtherFile } from "./other-file.js";
import { SegmentFile } from "./segment-file.js";

export { default as styles } from "./files.css";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {{ name: string, bytes: Uint8Array }} RunFile its name is a slash-separated path */
/**
 * @typedef {object} FilesContext
 * @property {Translate} t
 * @property {Caller} engine of the lessons' module
 * @property {() => void} update redraws the widget
 * @property {readonly RunFile[]} files
 * @property {string | undefined} [first] the name of the file to open on
 */

/** From this width in pixels on, a window has room for a segment's whole name. */
const WIDE = 640;

export class FilesPanel {
  #context;
  /** @type {RunFile | undefined} */
  #selected;
  /** @type {Map<RunFile, SegmentFile | OtherFile>} each keeps its damage while another is shown */
  #opened = new Map();

  /** @param {FilesContext} context */
  constructor(context) {
    this.#context = context;
    this.#selected = context.files.find(({ name }) => name === context.first)
      ?? largestLastSegment(context.files);
  }

  view() {
    const { t } = this.#context;
    const file = this.#selected;
    if (!file) return h("div", { class: "files-panel" }, h("p", null, t("files.none")));
    const opened = this.#open(file);
    const save = () => download(baseName(file.name), new Uint8Array(opened.bytes));
    return h("div", { class: "files-panel" },
      h("div", { class: "files-head" },
        this.#selectView(file),
        button([icon("download"), h("span", null, t("files.download"))], save,
          { class: "tool", "aria-label": t("files.download"), title: baseName(file.name) })),
      h("div", { class: "files-body", key: file.name }, opened.view()));
  }

  /** @param {RunFile} selected */
  #selectView(selected) {
    const { t, files, update } = this.#context;
    const onchange = (/** @type {any} */ { target }) => {
      this.#selected = files.find(({ name }) => name === target.value);
      update();
    };
    const options = files.map((file) => {
      const size = (this.#opened.get(file) ?? file).bytes.length;
      const label = t(size === 1 ? "files.option.one" : "files.option.many",
        { name: shortName(file.name), size });
      return h("option", { value: file.name }, label);
    });
    return h("select", { "aria-label": t("files.file"), value: selected.name, onchange }, options);
  }

  /** @param {RunFile} file */
  #open(file) {
    const opened = this.#opened.get(file)
      ?? new (hasBatches(file) ? SegmentFile : OtherFile)(this.#context, file);
    this.#opened.set(file, opened);
    return opened;
  }
}

/** @param {string} path */
const baseName = (path) => path.slice(path.lastIndexOf("/") + 1);

/**
 * In a narrow window, leaves out most of a name's leading zeros, which would fill the menu.
 * @param {string} path
 */
const shortName = (path) => globalThis.innerWidth >= WIDE ? path
  : path.replace(/(^|\/)0{4,}(?=\d{3,}\.\w+$)/, "$10…");

/** @param {RunFile} file */
const hasBatches = ({ name, bytes }) => /^\d{20}\.log$/.test(baseName(name)) && bytes.length > 0;

/**
 * Returns the largest of the segments that end a directory, since recovery checks those.
 * @param {readonly RunFile[]} files
 */
function largestLastSegment(files) {
  const segments = files.filter(hasBatches).sort((a, b) => a.name < b.name ? -1 : 1);
  const lastByDirectory = new Map(segments.map((file) =>
    [file.name.slice(0, -baseName(file.name).length), file]));
  const [largest] = [...lastByDirectory.values()].sort((a, b) => b.bytes.length - a.bytes.length);
  return largest ?? files[0];
}
