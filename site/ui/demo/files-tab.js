// The Files tab of a demo or a quote, whose content is loaded on demand.

import { Lazy } from "../lazy.js";

/** @import { FilesPanel } from "../files/files.js" */

const lazyFiles = new Lazy(() => import("../files/files.js"));

export class FilesTab {
  /** @param {ConstructorParameters<typeof FilesPanel>[0]} options */
  constructor(options) {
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
