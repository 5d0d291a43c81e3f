// The Files tab of a demo or a quote, whose content is loaded on demand.

import { Lazy } from "../base/lazy.js";

/** @import { FilesContext, FilesPanel } from "./files.js" */

const lazyFiles = new Lazy(() => import("./files.js"));

export class FilesTab {
  /** @param {FilesContext} options */
  constructor(options) {
    /** @private */
    this.options = options;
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
