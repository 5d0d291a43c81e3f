//go:build js

// Command audit is the chapters' wasm module with the audit of settings and the workshop's judge
// added. The audit's page plays the findings too, and so needs no second module.
//
//	klog.audit(bytes, request) -> Promise<{json: string, bytes: Uint8Array}>; see audit.Page
//	klog.workshop(bytes, request) -> the same; see workshop.Page
package main

import (
	"kaenlog/engine/tool/audit"
	"kaenlog/engine/tool/workshop"
	"kaenlog/wasm/internal/lesson"
)

func main() {
	lesson.Serve(map[string]lesson.Handler{"audit": audit.Page(), "workshop": workshop.Page()})
}
