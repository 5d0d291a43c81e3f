// A Go program that panics, blocks and grows its stack, built like the engine. Each JavaScript
// engine runs it, to show that direct jumps leave Go's runtime working.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../..", import.meta.url));

const go = (args, env) =>
  execFileSync("go", args, { cwd: root, env: { ...process.env, ...env }, maxBuffer: 2 ** 27 });

/** Returns the wasm module of a main package, with direct jumps "on" or "off". */
export const compile = (program, jumps) =>
  go(["run", "./scripts/site/pack/toolchain/compile", program], { DIRECT_JUMPS: jumps });

export const compileProbe = (jumps = "on") =>
  compile("./scripts/site/pack/toolchain/probe", jumps);

/** Returns the script that defines the class Go. */
export function goRuntimeScript() {
  const goroot = String(go(["env", "GOROOT"])).trim();
  return readFileSync(join(goroot, "lib/wasm/wasm_exec.js"), "utf8");
}

export const PROBE_RESULTS = {
  panics: [
    "runtime error: integer divide by zero",
    "runtime error: index out of range [2] with length 1",
    "runtime error: invalid memory address or nil pointer dereference",
    "no panic",
  ],
  channels: 50,
  mutex: 20,
  timer: "timed out",
  promise: "resolved",
  recursion: 125_250,
  trace: "panic in main.functionThatPanics",
};

/**
 * Returns an expression for a promise of the probe's results.
 * @param {string} module an expression for the compiled probe, which may use await
 */
export function probeExpression(module) {
  return `(async () => {
    ${goRuntimeScript()}
    globalThis.probeResults = null;
    const go = new Go();
    await go.run(await WebAssembly.instantiate(${module}, go.importObject));
    return globalThis.probeResults;
  })()`;
}

/** The same with the probe inside, for a host that may compile wasm at run time. */
export function inlineProbe(jumps = "on") {
  const base64 = compileProbe(jumps).toString("base64");
  return probeExpression(
    `await WebAssembly.compile(Uint8Array.from(atob("${base64}"), (c) => c.charCodeAt(0)))`);
}
