// Downloads and runs the parts of the page's script. The build cuts the script at each import(),
// and replaces that call with the linker's load(); see scripts/site/pack/bundle/split.go.

import { once } from "../embed/load/once.js";

/**
 * @typedef {object} Part
 * @property {(linker: Linker) => object} run returns its exports
 * @property {Record<string, Record<string, string>>} [messages] by language
 */
/**
 * @typedef {object} Linker
 * @property {({ needs: number[] } & (Part | { file: string }))[]} parts a small one has no file
 * @property {object[]} exports of each part that has run
 * @property {(index: number) => Promise<object>} load resolves to a part's exports
 */

/**
 * Returns a linker's load function. It downloads a part together with all that the part needs.
 * @param {Linker} linker
 * @param {(file: string, failures: number) => Promise<Part>} download
 * @returns {Linker["load"]}
 */
export function partLoader(linker, download) {
  const loaders = linker.parts.map((row, index) => once(async (failures) => {
    const own = "file" in row ? download(row.file, failures) : row;
    const [part] = await Promise.all([own, ...row.needs.map(load)]);
    for (const [lang, messages] of Object.entries(__KLOG_MESSAGES__)) {
      Object.assign(messages, part.messages?.[lang]);
    }
    // The first part is the page's script, which has run by now.
    linker.exports[index] ??= part.run(linker);
  }));

  /** @type {Linker["load"]} */
  async function load(index) {
    await loaders[index]?.();
    return /** @type {object} */ (linker.exports[index]);
  }
  return load;
}
