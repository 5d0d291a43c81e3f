// Authors' sites: the examples of embed/examples/, each in a folder of its own, with the package
// that npm makes of the build, built by the generator that it is for.

import { execFile, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync }
  from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

import { runCommand } from "./command.js";
import { exampleIn } from "./doc-examples.js";
import { freePort } from "./free-port.js";
import { install, makeFolder, pack } from "./pack.js";

/** @import { Build } from "./deploy.js" */

/** The examples, as they are in the repository. */
export const examples = fileURLToPath(new URL("../../embed/examples/", import.meta.url));

/**
 * The tools that build them: 150 MB pinned by a lock file, and 500 MB pinned to a date, which take
 * minutes to install. Workbox is pinned to a date too.
 * @typedef {"ways/" | "ways/large/" | "ways/workbox/"} Pins
 */

/** @param {Pins} pins */
export const pinned = (pins) => fileURLToPath(new URL(`../${pins}`, import.meta.url));

/** Where the test runner installs mdBook, if it is not on the PATH. */
const MDBOOK = fileURLToPath(new URL("../../../.build/tools/mdbook/bin", import.meta.url));

/** Builds tell nobody that they were made, and no setting of the tests' own reaches them. */
const env = {
  ...Object.fromEntries(Object.entries(process.env)
    .filter(([name]) => !/^(npm_|NODE_|PLAYWRIGHT|PW_|TEST_)/i.test(name))),
  ASTRO_TELEMETRY_DISABLED: "1", CI: "true", NO_UPDATE_NOTIFIER: "1", NO_COLOR: "1",
  PATH: process.env.PATH + delimiter + MDBOOK,
};

/**
 * Runs a program, as a shell in that folder would.
 *
 * Errors: it is not there, or it fails; then with all that it printed.
 * @param {string} dir
 * @param {string} program
 * @param {...string} words
 */
export function run(dir, program, ...words) {
  return new Promise((resolve, reject) => {
    const options = { cwd: dir, env, maxBuffer: 1 << 26, shell: process.platform === "win32" };
    execFile(program, words, options, (error, out, err) =>
      error ? reject(new Error(`${error.message}\n${out}\n${err}`)) : resolve(out));
  });
}

/**
 * The folder that has the generators, outside the repository and kept from one run to the next.
 * What is made in it is removed when the tests end.
 * @param {Pins} pins
 */
function shelf(pins) {
  const hash = createHash("sha256").update(process.version);
  for (const name of filesIn(pins)) hash.update(readFileSync(join(pinned(pins), name)));
  return join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "kaen-log",
    `ways-${hash.digest("hex").slice(0, 12)}`);
}

/** @param {Pins} pins */
const filesIn = (pins) => readdirSync(pinned(pins), { withFileTypes: true })
  .filter((each) => each.isFile()).map(({ name }) => name).sort();

/**
 * Installs generators unless they are there.
 * @param {Pins} pins
 */
export async function installGenerators(pins) {
  const dir = shelf(pins);
  if (existsSync(dir)) return;
  const fresh = `${dir}.${process.pid}`;
  try {
    mkdirSync(fresh, { recursive: true });
    for (const name of filesIn(pins)) cpSync(join(pinned(pins), name), join(fresh, name));
    const isLocked = existsSync(join(fresh, "package-lock.json"));
    await run(fresh, "npm", isLocked ? "ci" : "install", "--ignore-scripts", "--prefer-offline",
      "--no-audit", "--no-fund");
    if (!existsSync(dir)) renameSync(fresh, dir); // only a whole one has that name
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

/** @type {string | null} */
let project = null;

/** The package's folder, as npm installs it of the packed build. */
export function installed() {
  if (!project) {
    const dir = makeFolder();
    project = install(dir, pack(dir).file);
  }
  return join(project, "node_modules", "kaen-log");
}

/**
 * A copy of an example, which is gone when the tests end.
 * @param {string} name
 */
export function copyOf(name) {
  const dir = makeFolder(name);
  cpSync(join(examples, name), dir, { recursive: true });
  return dir;
}

/**
 * The files of a folder.
 * @param {string} dir
 * @param {string} [below] what goes before their names
 * @returns {Build}
 */
export function filesOf(dir, below = "") {
  return new Map(readdirSync(dir, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(dir, name)).isFile())
    .map((name) => [below + name.replaceAll("\\", "/"), readFileSync(join(dir, name))]));
}

/**
 * Runs `kaen-log copy`.
 * @param {string} dir
 */
export function copyElements(dir) {
  const { status, stderr } = runCommand(["copy", dir]);
  if (status !== 0) throw new Error(stderr);
  return dir;
}

/** The files that authors copy, in a folder `kaen-log`. */
export const copied = () => filesOf(copyElements(makeFolder("copy")), "kaen-log/");

/**
 * Returns a folder that has only the installed package.
 * @param {Pins} [pins] the tools that it finds, if any
 */
export function emptyProject(pins) {
  const dir = makeFolder("project", pins ? join(shelf(pins), "sites") : tmpdir());
  // With .bin, which has the package's command.
  cpSync(join(installed(), ".."), join(dir, "node_modules"),
    { recursive: true, verbatimSymlinks: true });
  return dir;
}

/**
 * Returns a copy of an example that has the package installed and finds the pinned tools.
 * @param {string} name
 * @param {Pins} [pins]
 */
export function projectOf(name, pins = "ways/") {
  const dir = emptyProject(pins);
  cpSync(join(examples, name), dir, { recursive: true });
  return dir;
}

/**
 * Returns a copy of an example that has no package.json, after the commands in its README.
 * @param {"hugo" | "mdbook" | "plain"} name
 */
export async function buildByReadme(name) {
  const dir = emptyProject();
  cpSync(join(examples, name), dir, { recursive: true });
  const commands = exampleIn(`site/embed/examples/${name}/README.md`, "kaen-log copy");
  await run(dir, "sh", "-ec", commands.replace(/^hugo$/m, process.env.HUGO || "hugo"));
  return dir;
}

/**
 * Builds an example with the command in its README.
 * @param {"docusaurus" | "starlight" | "vitepress" | "eleventy"} name
 * @param {string} output the generator's folder
 */
export async function buildByNpm(name, output) {
  const dir = projectOf(name, name === "eleventy" ? "ways/" : "ways/large/");
  await run(dir, "npm", "run", "build");
  return filesOf(join(dir, output));
}

/**
 * Returns the path of a file in a pinned package.
 * @param {string} path
 * @param {Pins} [pins]
 */
export const tool = (path, pins = "ways/") => join(shelf(pins), "node_modules", path);

/**
 * Runs Vite's dev server for the duration of `use`, which receives its origin.
 * @param {string} dir
 * @param {string} base
 * @param {(origin: string) => Promise<void>} use
 */
export async function withViteDev(dir, base, use) {
  const port = await freePort();
  const vite = spawn(process.execPath, [tool("vite/bin/vite.js"), "--host=127.0.0.1",
    `--port=${port}`, "--strictPort", `--base=${base}`],
  { cwd: dir, env, stdio: ["pipe", "pipe", "inherit"], timeout: 120_000 });
  try {
    await new Promise((resolve, reject) => {
      vite.stdout.on("data", (data) => String(data).includes(`:${port}`) && resolve(null));
      vite.on("exit", (code) => reject(new Error(`vite exited with ${code}`)));
    });
    await use(`http://127.0.0.1:${port}`);
  } finally {
    vite.kill();
  }
}

/** @typedef {{ render: (markdown: string) => string }} Markdown */

/** A CommonMark renderer that lets HTML through, as the generators have it. */
export async function markdown() {
  const { default: make } = await import(tool("markdown-it/dist/markdown-it.mjs"));
  return /** @type {Markdown} */ (make({ html: true }));
}
