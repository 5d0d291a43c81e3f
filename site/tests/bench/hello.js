// A bare Go page: a button, Go's own wasm_exec.js, and a program that prints "hello". The least
// that any page with a Go program takes from a click to its first word.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { pack } from "../support/server.js";

/** @import { Site } from "../support/server.js" */

const root = fileURLToPath(new URL("../../../", import.meta.url));

const SOURCE = `package main

import "fmt"

func main() { fmt.Println("hello") }
`;

const PAGE = `<!doctype html><html lang="en"><title>hello</title>
<button>Run</button><p role="status" part="status" data-wasm="hello.wasm"></p>
<script src="wasm_exec.js"></script><script src="hello.js"></script>`;

const SCRIPT = `
const status = document.querySelector("[role=status]");
console.log = (line) => {
  status.textContent = line;
  status.dataset.state = line === "hello" ? "same" : "failed";
};
document.querySelector("button").onclick = async () => {
  const go = new Go();
  const { instance } = await WebAssembly.instantiateStreaming(fetch(status.dataset.wasm),
    go.importObject);
  await go.run(instance);
};`;

function compile() {
  const dir = mkdtempSync(join(tmpdir(), "kaenlog-hello-"));
  try {
    const source = join(dir, "hello.go");
    writeFileSync(source, SOURCE);
    const out = join(dir, "hello.wasm");
    execFileSync("go", ["build", "-trimpath", "-ldflags=-s -w", "-o", out, source], {
      cwd: root, stdio: ["ignore", "inherit", "inherit"],
      env: { ...process.env, GOOS: "js", GOARCH: "wasm", CGO_ENABLED: "0" } });
    return readFileSync(out);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

/**
 * Serves the page at hello/fmt.html.
 * @param {Site} site
 */
export function addHello(site) {
  const goroot = execFileSync("go", ["env", "GOROOT"], { encoding: "utf8" }).trim();
  const files = /** @type {[string, string, Buffer | string][]} */ ([
    ["wasm_exec.js", "text/javascript", readFileSync(join(goroot, "lib/wasm/wasm_exec.js"))],
    ["hello.js", "text/javascript", SCRIPT],
    ["fmt.html", "text/html; charset=utf-8", PAGE],
    ["hello.wasm", "application/wasm", compile()],
  ]);
  for (const [name, type, body] of files) {
    const path = `/hello/${name}`;
    site.spoil(new RegExp(`${path.replace(".", "\\.")}$`), ({ headers }) => pack(path, {
      status: 200, headers: { ...headers, "content-type": type }, body: Buffer.from(body),
    }));
  }
}
