//go:build js

// Package host connects a wasm module to the JavaScript that has started it.
package host

import (
	"syscall/js"

	"kaenlog/wasm/internal/bridge"
)

// Object returns the global object klog, on which a module puts its functions. It creates that
// object if the host has not.
func Object() js.Value {
	klog := js.Global().Get("klog")
	if klog.IsUndefined() {
		klog = bridge.Object(nil)
		js.Global().Set("klog", klog)
	}
	return klog
}

// Serve calls klog.ready if the host has set it, and then waits for calls. It never returns.
func Serve(klog js.Value) {
	if ready := klog.Get("ready"); ready.Type() == js.TypeFunction {
		ready.Invoke()
	}
	select {}
}
