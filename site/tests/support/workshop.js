// The workshop's test programs, and its judge as the site compiles it.

import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { runInThisContext } from "node:vm";

import { Judge } from "../../ui/workshop/judge.js";
import { compile, goRuntimeScript } from "./probe.js";

const testdata = new URL("../../../engine/tool/workshop/internal/judge/testdata/", import.meta.url);

/**
 * Returns each level's starting program, named "start", and its test programs.
 * @param {string} klog the path of the native command
 */
export function workshopPrograms(klog) {
  const programs = [];
  for (const file of readdirSync(testdata).filter((name) => name.endsWith(".txtar"))) {
    const level = file.replace(".txtar", "");
    const start = execFileSync(klog, ["workshop", level], { encoding: "utf8" });
    programs.push({ level, name: "start", source: start });
    const parts = readFileSync(new URL(file, testdata), "utf8").split(/^-- (.+) --\n/m);
    for (let i = 1; i < parts.length; i += 2) {
      programs.push({ level, name: parts[i], source: parts[i + 1] });
    }
  }
  return programs;
}

/** Returns the pages' judge for a level, on one instance of the module in this process. */
export async function judgesInNode() {
  const module = await runInThisContext(`(async (bytes) => {
    ${goRuntimeScript()}
    const go = new Go();
    const { instance } = await WebAssembly.instantiate(bytes, go.importObject);
    await new Promise((ready) => {
      globalThis.klog = { ready };
      go.run(instance);
    });
    return klog;
  })`)(compile("./wasm/audit", "on"));
  const engine = { start() {}, stop() {}, call: (name, args) => module[name](...args) };
  return (level, lang) => new Judge({ level, lang }, () => ({ inOwnWorker: () => engine }), 1);
}
