//go:build js

package demos

import (
	"syscall/js"

	"kaenlog/engine/tool/democli"
	"kaenlog/wasm/internal/bridge"
)

// Export adds two functions to klog. Both take a command line, as ParseLine does, and reject with
// the code "usage" if it is invalid.
//
//	klog.runDemo(line)   -> Promise<{bytes: its standard output, json: the run}>
//	klog.parseDemo(line) -> Promise<{bytes: the line in a canonical form, json: "null"}>
func Export(klog js.Value) {
	export(klog, "runDemo", democli.Command.Run)
	export(klog, "parseDemo", func(c democli.Command) (text, json []byte, err error) {
		return []byte(c.String()), []byte("null"), nil
	})
}

func export(klog js.Value, name string, answer func(democli.Command) (text, json []byte, _ error)) {
	klog.Set(name, bridge.Func(name, func(args []js.Value) (any, error) {
		if len(args) == 0 || args[0].Type() != js.TypeString {
			return nil, &bridge.Error{Code: bridge.CodeUsage, Message: "the command must be a string"}
		}
		command, err := ParseLine(args[0].String())
		if err != nil {
			return nil, &bridge.Error{Code: bridge.CodeUsage, Message: err.Error()}
		}
		text, json, err := answer(command)
		if err != nil {
			return nil, err
		}
		return bridge.Object(map[string]any{"bytes": bridge.Bytes(text), "json": string(json)}), nil
	}))
}
