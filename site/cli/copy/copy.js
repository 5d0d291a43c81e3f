// kaen-log copy: writes the files that a reader's browser can need into an author's site.

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";

import { readArgs } from "../args.js";
import { RECORD, applyPlan, planCopy } from "./copy-folder.js";
import { isFolder, reasonOf } from "../read/files.js";
import { counted } from "../check/report.js";
import { onOneLine, print, printError } from "../terminal.js";

/** @import { Plan } from "./copy-folder.js" */

const USAGE = "usage: kaen-log copy DIR\n";
const HELP = `${USAGE}
Writes the elements' script, the files that it loads and their licences into the folder DIR, and
creates DIR if need be. For example:

  kaen-log copy public/kaen-log

Your pages then load klog-demo.js from that folder. Repeat the command after an upgrade: it
replaces the files of the earlier copy, and removes those that are no longer needed. It knows them
by their hashes in DIR/${RECORD}, so keep that file with the others.

It never overwrites or removes another file, or one that you have changed. If such a file is in
the way, it changes nothing.

The exit status is 1 if the copy cannot be made, and 2 for a wrong command line.
`;

/** The build puts the command beside the package's other files. */
const PACKAGE = import.meta.dirname;
/** A message names at most this many files of a list. */
const MAX_NAMED = 5;

/**
 * @param {string[]} args
 * @returns {number} the exit status
 */
export function copy(args) {
  let command;
  try {
    command = readCommand(args);
  } catch (error) {
    printError(`kaen-log: copy: ${/** @type {Error} */ (error).message}\n${USAGE}`);
    return 2;
  }
  const { dir, help } = command;
  if (help) {
    print(HELP);
    return 0;
  }
  try {
    checkFolder(dir);
    const plan = planCopy(dir, readFiles());
    if (plan.conflicts.length > 0) throw new Error(describeConflicts(plan));
    applyPlan(plan);
    print(describeResult(plan));
    return 0;
  } catch (error) {
    const { syscall, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const why = syscall ? `cannot update ${dir}: ${reasonOf(error)}` : message;
    printError(`kaen-log: copy: ${why}\n`);
    return 1;
  }
}

/** @param {string[]} args */
function readCommand(args) {
  const { values: { help }, positionals } = readArgs(args, {});
  const [dir = ""] = positionals;
  if (!dir && !help) throw new Error("missing DIR, such as public/kaen-log");
  if (positionals.length > 1) throw new Error(`want one DIR, found ${positionals.length}`);
  return { dir, help };
}

/** @param {string} dir */
function checkFolder(dir) {
  if (!existsSync(dir)) return;
  if (!isFolder(dir)) throw new Error(`${dir} is a file: name a folder, such as public/kaen-log`);
  if (realpathSync(dir) === realpathSync(PACKAGE)) {
    throw new Error(`${dir} is the package itself, or a link to it: remove the link, or name a ` +
      "folder of your site, such as public/kaen-log");
  }
}

/** Returns the contents of a copy by their names. */
function readFiles() {
  const files = new Map(__KLOG_COPIED__.map((name) => [name, readPackageFile(name)]));
  // The package's own .gitattributes matches every file, and would turn off LFS for the author's.
  const attributes = "# These files are checked by their hashes, so Git must not change them.\n" +
    __KLOG_COPIED__.map((name) => `/${name} -text -filter\n`).join("");
  return files.set(".gitattributes", Buffer.from(attributes));
}

/** @param {string} name */
function readPackageFile(name) {
  try {
    return readFileSync(join(PACKAGE, name));
  } catch (error) {
    const problem = `cannot read the package's ${name} (${reasonOf(error)})`;
    throw new Error(`${problem}: install kaen-log again`, { cause: error });
  }
}

/** @param {Plan} plan */
function describeConflicts({ dir, conflicts }) {
  const advice = isPackageCopy(dir)
    ? `${dir} looks like a copy of the whole package. If it has no file of yours, delete it`
    : `Move ${conflicts.length === 1 ? "that file" : "those files"} away or name another folder`;
  return [`nothing was changed, because of ${counted(conflicts.length, "file")} in the way:`,
    ...conflicts.map(({ name, reason }) => `  ${join(dir, name)} ${reason}`),
    `${advice}, and repeat the command.`].join("\n");
}

/** @param {string} dir */
const isPackageCopy = (dir) => existsSync(join(dir, "klog-cli.mjs"));

/** @param {Plan} plan */
function describeResult({ dir, files, outdated, obsolete, others }) {
  const size = [...files.values()].reduce((sum, bytes) => sum + bytes.length, 0);
  const total = `${counted(files.size, "file")}, ${(size / 1e6).toFixed(1)} MB`;
  const outcome = outdated.length > 0 ? `copied kaen-log ${__KLOG_FILES__.version} to ${dir}`
    : `${dir} is up to date`;
  const lines = [`${outcome}: ${total}`];
  if (obsolete.length > 0) {
    lines.push(`removed ${counted(obsolete.length, "old file")}: ${listed(obsolete)}`);
  }
  if (others.length > 0) {
    lines.push(`kept ${counted(others.length, "other file")}: ${listed(others)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** @param {string[]} names */
const listed = (names) =>
  names.slice(0, MAX_NAMED).map(onOneLine).join(", ") + (names.length > MAX_NAMED ? ", …" : "");
