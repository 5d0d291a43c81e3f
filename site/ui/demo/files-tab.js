// The Files tab of a demo or a quote, whose content is loaded on demand.

import { Lazy } from "../lazy.js";

/** @import { DemoResult } from "../../embed/klog.mjs" */
/** @import { FilesContext, FilesPanel } from "../files/files.js" */

const lazyFiles = new Lazy(() => import("../files/files.js"));

export class FilesTab {
  /**
   * @param {Pick<FilesContext, "t" | "engine" | "update">} context
   * @param {DemoResult} result with its files
   */
  constructor(context, { files = [], events }) {
    // The output is about the first log that the demo writes.
    const first = events.map(({ file }) => `${file}`).find((name) => name.endsWith(".log"));
    /** @private */
    this.options = { ...context, files, first };
    /** @private @type {FilesPanel | null} */
    this.panel = null;
  }

  view() {
    const { t, update } = this.options;
    return lazyFiles.view(t, update, (module) => {
      this.panel ??= new module.FilesPanel(this.options);
      return this.panel.view();
    });
  }
}
