// The files that were dropped on the page.

/**
 * @typedef {object} Choice
 * @property {File[]} files
 * @property {string[]} folders the names of those that gave no file, each with a final slash
 */

/**
 * Returns the dropped files, with those directly inside a dropped folder.
 * @param {DataTransfer} transfer
 * @returns {Promise<Choice>}
 */
export async function droppedFiles({ items }) {
  // The items are only readable until the event handler returns.
  const dropped = [...items].map((item) => [item.webkitGetAsEntry(), item.getAsFile()]);
  /** @type {Choice} */
  const { files, folders } = { files: [], folders: [] };
  for (const [entry, file] of /** @type {[any, File | null][]} */ (dropped)) {
    if (!entry?.isDirectory) {
      if (file) files.push(file);
      continue;
    }
    const children = await childrenOf(entry);
    if (children.length === 0) folders.push(`${entry.name}/`);
    for (const child of children) {
      if (child.isFile) files.push(await new Promise((...ends) => child.file(...ends)));
      else folders.push(`${child.name}/`);
    }
  }
  return { files, folders };
}

/**
 * @param {FileSystemDirectoryEntry} folder
 * @returns {Promise<any[]>}
 */
async function childrenOf(folder) {
  const reader = folder.createReader();
  const children = [];
  for (;;) {
    const some = await new Promise((...ends) => reader.readEntries(...ends));
    if (some.length === 0) return children;
    children.push(...some);
  }
}
