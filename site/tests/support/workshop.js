// The workshop's test programs, and its judge as the site compiles it.

import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";

import { compile, goRuntimeScript } from "./probe.js";

const testdata = new URL("../../../engine/internal/workshop/testdata/", import.meta.url);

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

export const compileJudge = () => compile("./wasm/audit", "on");

/**
 * Returns an expression for a function that starts the module from its bytes. That resolves to a
 * function which returns the JSON of a verdict.
 */
export const startJudgeExpression = () => `(async (bytes) => {
  ${goRuntimeScript()}
  const go = new Go();
  const { instance } = await WebAssembly.instantiate(bytes, go.importObject);
  await new Promise((ready) => {
    globalThis.klog = { ready };
    go.run(instance);
  });
  return async (source, request) =>
    (await klog.workshop(new TextEncoder().encode(source), request)).json;
})`;
