// The recipes in the guide for authors, which tests follow as they are written there.

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { readDoc } from "./doc-examples.js";
import { installed, pinned, run, tool } from "./ways.js";

/**
 * A code block. With a file, the text before it says to save it there.
 * @typedef {{ text: string, file?: string | undefined }} Block
 */

/** A paragraph, and the fence of three or four backticks after it. */
const BLOCK = /^(.*)\n\n(`{3,4})text\n([^]*?)^\2$/gm;
const SAVE_AS = /\bsave\b.*?(?:as|เป็น) `([^`]+)`/i;
const COMMANDS = /^(npm|npx|mdbook) /;

/** @type {(lang: string, id: string) => string} */
export const sectionOf = (lang, id) =>
  readDoc(`site/content/${lang}/authors.md`).split(`{#${id}}`)[1].split(/\n##+ /)[0];

/** @type {(text: string) => string[]} */
const codeSpansOf = (text) => [...text.matchAll(/`([^`]+)`/g)].map(([, code]) => code);

/** @type {(file: string) => any} */
const readJSON = (file) => JSON.parse(readFileSync(file, "utf8"));

/**
 * @param {string} dir
 * @param {string} name a path below `dir`, whose folders need not exist
 * @param {string} text
 */
export function write(dir, name, text) {
  const file = join(dir, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/**
 * Returns the code blocks of a section.
 * @param {string} lang
 * @param {string} id
 * @returns {Block[]}
 */
export function blocksOf(lang, id) {
  return [...sectionOf(lang, id).matchAll(BLOCK)]
    .map(([, paragraph, , text]) => ({ text, file: SAVE_AS.exec(paragraph)?.[1] }));
}

/**
 * Returns what the table of generators says about one: its folder, and the code for its script.
 * @param {string} lang
 * @param {string} name
 */
export function rowOf(lang, name) {
  const row = sectionOf(lang, "generators").split(`\n| ${name} |`)[1].split("\n")[0];
  const [dir, script] = codeSpansOf(row);
  return { dir, script };
}

/**
 * Returns the folders that the recipe for offline use names for a generator.
 * @param {string} name
 */
export function offlineFolders(name) {
  const [assets, built] = codeSpansOf(sectionOf("en", "offline").split(`\n| ${name} |`)[1]);
  return { assets, built };
}

/**
 * Returns a chapter for each starting script in the guide, with commands but no output. Its first
 * block has all commands but the last, and its second block continues the scenario.
 * @param {string} lang
 */
export function startingChapters(lang) {
  return sectionOf(lang, "scenario").match(/^\|.*`.*$/gm).map((row) => {
    const commands = codeSpansOf(row).map((command) => `> ${command}`);
    return ["```text", ...commands.slice(0, -1), "```", "",
      '<klog-quote run="klog play"></klog-quote>', "",
      "```text", commands.at(-1), "```", "", "<klog-quote></klog-quote>", ""].join("\n");
  });
}

/**
 * Stands in for `npm install`, which would fetch versions that are not pinned.
 *
 * Errors: a package is neither the build's tarball nor pinned.
 * @param {string} dir
 * @param {string[]} names
 */
function install(dir, names) {
  const tarball = `./kaen-log-${readJSON(join(installed(), "package.json")).version}.tgz`;
  const { dependencies: large } = readJSON(join(pinned("ways/large/"), "package.json"));
  for (const name of names.filter((each) => each !== tarball && each !== "--save-dev")) {
    if (name === "workbox-cli") {
      symlinkSync(tool(".bin/workbox", "ways/workbox/"), join(dir, "node_modules/.bin/workbox"));
    } else if (name in large) {
      const dependencies = Object.fromEntries(names.map((each) => [each, large[each]]));
      write(dir, "package.json", JSON.stringify({ dependencies }));
    } else {
      throw new Error(`the guide installs ${name}, which is not pinned`);
    }
  }
}

/**
 * Saves the files and runs the commands of some blocks, in order. Other blocks only show a result.
 * Returns what the last command printed.
 *
 * Errors: a command fails.
 * @param {string} dir a project of emptyProject
 * @param {Block[]} blocks
 */
export async function follow(dir, blocks) {
  const { version } = readJSON(join(installed(), "package.json"));
  let printed = "";
  for (const { text, file } of blocks) {
    if (file) write(dir, file, text);
    if (file || !COMMANDS.test(text)) continue;
    for (const line of text.replace("{{embed:version}}", version).trimEnd().split("\n")) {
      if (line.startsWith("npm install ")) install(dir, line.split(" ").slice(2));
      else printed = await run(dir, "sh", "-ec", line);
    }
  }
  return printed;
}
