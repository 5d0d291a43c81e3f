// The package as npm makes it of the build, and a folder that it is installed in: from the file
// alone, without a network.

import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { dist } from "./dist.js";

/** @typedef {{ filename: string, files: { path: string }[], size: number }} Packed */

/**
 * Runs npm as if nobody had set anything for it, and gives what it prints.
 * @param {string} dir
 * @param {...string} words
 */
export function npm(dir, ...words) {
  const env = Object.fromEntries(Object.entries(process.env)
    .filter(([name]) => !/^npm_/i.test(name)));
  return execFileSync("npm", [...words, "--no-audit", "--no-fund", "--loglevel=error"],
    { cwd: dir, env, encoding: "utf8", shell: process.platform === "win32" });
}

/** @type {string[]} */
const folders = [];
process.on("exit", () => {
  for (const dir of folders) rmSync(dir, { recursive: true, force: true });
});

/** Makes a folder that is gone when the tests end. */
export function makeFolder(name = "kaen-log-package", above = tmpdir()) {
  mkdirSync(above, { recursive: true });
  const dir = mkdtempSync(join(above, `${name}-`));
  folders.push(dir);
  return dir;
}

/**
 * Packs dist/embed/ into a folder, and gives the file's whole name and what is in it.
 * @param {string} dir
 */
export function pack(dir) {
  const answer = JSON.parse(npm(join(dist, "embed"), "pack", "--json", "--pack-destination", dir));
  const packed = /** @type {Packed} */ (Object.values(answer)[0]);
  return { file: join(dir, packed.filename), names: packed.files.map(({ path }) => path).sort() };
}

/**
 * Makes a project that has the package installed, and gives its folder.
 * @param {string} dir
 * @param {string} file the package, as pack made it
 */
export function install(dir, file) {
  const project = join(dir, "project");
  mkdirSync(project);
  const own = { name: "project", private: true, type: "module" };
  writeFileSync(join(project, "package.json"), JSON.stringify(own));
  npm(project, "install", "--offline", "--ignore-scripts", "--no-package-lock", file);
  return project;
}

/**
 * Returns each group of a folder's files that have the same content.
 * @param {string} dir
 */
export function repeatedFiles(dir) {
  const groups = Map.groupBy(readdirSync(dir),
    (name) => hash("sha256", readFileSync(join(dir, name))));
  return [...groups.values()].filter((names) => names.length > 1);
}
