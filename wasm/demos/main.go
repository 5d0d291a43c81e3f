//go:build js

// Command demos is the smallest wasm module: the produce, dedup and recovery demos on an in-memory
// hackpadfs, and nothing else. <klog-quote> loads it. To run it yourself:
//
//	GOOS=js GOARCH=wasm go build -o demos.wasm ./wasm/demos
//
//	// JavaScript, after loading Go's wasm_exec.js:
//	const go = new Go();
//	const { instance } = await WebAssembly.instantiate(wasmBytes, go.importObject);
//	go.run(instance);
//	const { bytes } = await klog.runDemo("klog dedup-demo --resend");
//	console.log(new TextDecoder().decode(bytes)); // engine/demo/golden/07-idem.txt
//
// From here, a call goes to engine/tool/democli, which reads the flags, and to engine/demo, which
// starts a broker and prints what it does.
package main

import (
	"kaenlog/wasm/internal/demos"
	"kaenlog/wasm/internal/host"
)

func main() {
	klog := host.Object()
	demos.Export(klog)
	host.Serve(klog)
}
