//go:build js

// Command audit is the chapters' wasm module with the audit of settings added. Its page plays the
// findings too, and so needs no second module.
//
//	klog.audit(bytes, request) -> Promise<{json: string, bytes: Uint8Array}>; see audit.Page
package main

import (
	"kaenlog/engine/audit"
	"kaenlog/wasm/internal/lesson"
)

func main() {
	lesson.Serve(map[string]lesson.Handler{"audit": audit.Page()})
}
