// Opens the Files tab on a demo's run.

import { FilesTab } from "../files/files-tab.js";

/** @import { DemoResult } from "../../embed/klog.mjs" */
/** @import { FilesContext } from "../files/files.js" */

/**
 * @param {Pick<FilesContext, "t" | "engine" | "update">} context
 * @param {DemoResult} result with its files
 */
export function filesTabOf(context, { files = [], events }) {
  // The output is about the first log that the demo writes.
  const first = events.map(({ file }) => `${file}`).find((name) => name.endsWith(".log"));
  return new FilesTab({ ...context, files, first });
}
