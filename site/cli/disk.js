// The system calls behind --dir. The engine decides what to read, write and delete: see
// wasm/internal/hostfs, which calls these.

import * as fs from "node:fs";
import { dirname, isAbsolute, join, normalize, parse, relative, resolve, sep } from "node:path";

import { isLocked } from "./disk-lock.js";
import { isFolder, reasonOf } from "./read/files.js";

/**
 * What a call returns if it fails, since Go cannot tell one exception from another.
 * @typedef {{ code: string, reason: string }} Failure
 */

const IS_WINDOWS = process.platform === "win32";

/**
 * The errors that Node.js words differently from klog.
 * @type {Record<string, string>}
 */
const REASONS = {
  EEXIST: "file exists",
  EIO: "input/output error",
  EISDIR: "is a directory",
  ELOOP: "too many levels of symbolic links",
  ENAMETOOLONG: "file name too long",
};

/**
 * Finds a path as klog does (scripts/klog/place.go). One that leads below the working directory
 * keeps its name, so that errors show it as it was typed. Any other is named from the root.
 * @param {string} typed
 */
export function place(typed) {
  const path = absolutePath(typed);
  if (typeof path !== "string") return path;
  const isLocal = !isAbsolute(typed) && normalize(typed).split(sep)[0] !== ".." &&
    path === resolve(typed);
  const root = isLocal ? process.cwd() : parse(path).root;
  return { disk: diskAt(root), name: relative(root, path).replaceAll(sep, "/") || "." };
}

/**
 * Resolves a path. Each ".." leads out of the directory before it, wherever the links on the way
 * lead, as it does for other programs. Other links stay as they are.
 * @param {string} typed
 * @returns {string | Failure & { op: string, path: string }}
 */
function absolutePath(typed) {
  if (IS_WINDOWS) return resolve(typed); // Windows removes ".." before it follows links
  let path = isAbsolute(typed) ? "/" : process.cwd();
  for (const element of typed.split("/")) {
    if (element !== "..") {
      path = join(path, element);
      continue;
    }
    const real = attempt(() => fs.realpathSync.native(path));
    if (typeof real === "string") {
      if (!isFolder(real)) return { op: "open", path, code: "ENOTDIR", reason: "not a directory" };
      path = dirname(real);
    } else if (real.code !== "ENOENT") {
      return { op: "follow", path, ...real };
    } else if (fs.lstatSync(path, { throwIfNoEntry: false })) { // a link that leads nowhere
      return { op: "follow", path, code: "ENOENT", reason: "file does not exist" };
    } else {
      path = dirname(path);
    }
  }
  return path;
}

/**
 * Returns the calls for the files below a directory. Names are relative to it.
 * @param {string} root
 */
function diskAt(root) {
  /** @param {string} name */
  const at = (name) => join(root, name);
  return {
    /** @type {(name: string) => boolean} */
    isDirectory: (name) => attempt(() => isFolder(at(name))) === true,
    /** @type {(name: string) => boolean} */
    isLocked: (name) => isLocked(at(name)),
    /** @type {(name: string) => unknown} */
    lstat: (name) => attempt(() => entryOf(name, fs.lstatSync(at(name)))),
    /** @type {(name: string) => unknown} */
    readDir: (name) => attempt(() => readDir(at(name))),
    /** @type {(name: string, mode: number) => unknown} */
    mkdir: (name, mode) => attempt(() => fs.mkdirSync(at(name), mode)),
    /** @type {(name: string) => unknown} */
    remove: (name) => attempt(() => remove(at(name))),
    /** @type {(from: string, to: string) => unknown} */
    rename: (from, to) => attempt(() => fs.renameSync(at(from), at(to))),
    /** @type {(name: string, flags: string, mode: number) => unknown} */
    open: (name, flags, mode) => attempt(() => fs.openSync(at(name), flags, mode)),
    /** @type {(fd: number, length: number, position: number) => unknown} */
    read: (fd, length, position) => attempt(() => read(fd, length, position)),
    /** @type {(fd: number, bytes: Uint8Array) => unknown} */
    append: (fd, bytes) => attempt(() => append(fd, bytes)),
    /** @type {(fd: number, size: number) => unknown} */
    truncate: (fd, size) => attempt(() => fs.ftruncateSync(fd, size)),
    /** @type {(fd: number) => unknown} */
    size: (fd) => attempt(() => fs.fstatSync(fd).size),
    /** @type {(fd: number) => unknown} */
    sync,
    /** @type {(fd: number) => unknown} */
    close: (fd) => attempt(() => fs.closeSync(fd)),
  };
}

/**
 * @template T
 * @param {() => T} call
 * @returns {T | Failure}
 */
function attempt(call) {
  try {
    return call();
  } catch (error) {
    const { code = "" } = /** @type {NodeJS.ErrnoException} */ (error);
    return { code, reason: REASONS[code] ?? reasonOf(error) };
  }
}

/**
 * @param {string} name
 * @param {fs.Stats} stats
 */
function entryOf(name, stats) {
  return { name, size: stats.size, permissions: stats.mode & 0o777, isFile: stats.isFile(),
    isDirectory: stats.isDirectory() };
}

/**
 * Lists a directory, sorted by name. Names are read as bytes, so that one which is not UTF-8 is
 * listed too.
 * @param {string} path
 */
function readDir(path) {
  const prefix = Buffer.from(path + sep);
  return fs.readdirSync(path, "buffer").sort(Buffer.compare).flatMap((name) => {
    const stats = fs.lstatSync(Buffer.concat([prefix, name]), { throwIfNoEntry: false });
    return stats ? [entryOf(name.toString(), stats)] : [];
  });
}

/**
 * Removes a file or an empty directory.
 * @param {string} path
 */
function remove(path) {
  if (fs.lstatSync(path).isDirectory()) fs.rmdirSync(path);
  else fs.unlinkSync(path);
}

/** @type {(fd: number, length: number, position: number) => Uint8Array} */
function read(fd, length, position) {
  const bytes = new Uint8Array(length);
  return bytes.subarray(0, fs.readSync(fd, bytes, 0, length, position));
}

/**
 * Writes at the end of a file. It is not open in append mode, in which Windows cannot truncate it.
 * @type {(fd: number, bytes: Uint8Array) => number}
 */
function append(fd, bytes) {
  return fs.writeSync(fd, bytes, 0, bytes.length, fs.fstatSync(fd).size);
}

/**
 * Windows refuses to sync what is open only for reading, such as a directory.
 * @param {number} fd
 */
function sync(fd) {
  const failure = attempt(() => fs.fsyncSync(fd));
  return IS_WINDOWS && failure?.code === "EPERM" ? undefined : failure;
}
