//go:build js

package lesson

import (
	"bytes"
	"errors"
	"io"
	"syscall/js"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
	"kaenlog/wasm/internal/bridge"
	"kaenlog/wasm/internal/demos"
	"kaenlog/wasm/internal/hostfs"
)

// playLine runs "klog play" on the host's files. read takes a path, and returns the file's bytes or
// else the text of an error.
func playLine(line, read js.Value, monitor *hostMonitor) (any, error) {
	words, err := bridge.Strings(line)
	if err != nil {
		return nil, err
	}
	result := cli.Run(append([]string{"play"}, words...), cli.Env{
		Monitor: monitor,
		Place: func(string) (vfs.FS, string, error) {
			return nil, "", errors.New("only the native klog writes files")
		},
		OpenScript: func(path string) (io.ReadCloser, error) {
			file := read.Invoke(path)
			if file.Type() == js.TypeString {
				return nil, errors.New(file.String())
			}
			data, err := bridge.BytesOf(file, func(int) error { return nil })
			return io.NopCloser(bytes.NewReader(data)), err
		}})
	return printed(result), nil
}

// demoLine runs a demo's command line, with --dir on the host's disk: see package hostfs.
func demoLine(line, disk js.Value) (any, error) {
	words, err := bridge.Strings(line)
	if err != nil {
		return nil, err
	}
	return printed(cli.Run(words, cli.Env{Place: hostfs.Place(disk)})), nil
}

// playQuote plays a script, as the command line of a quote says.
func playQuote(line, bytesOfScript js.Value) (any, error) {
	script, err := bridge.BytesOf(bytesOfScript, func(int) error { return nil })
	if err != nil {
		return nil, err
	}
	var json []byte
	args, err := demos.Arguments(line.String())
	if err == nil {
		json, err = cli.PlayQuote(args, script)
	}
	if err != nil {
		return nil, &bridge.Error{Code: bridge.CodeUsage, Message: err.Error()}
	}
	return bridge.Object(map[string]any{"json": bridge.Bytes(json), "bytes": bridge.Bytes()}), nil
}

// printed returns what a command printed, and its exit status.
func printed(result cli.Result) js.Value {
	return bridge.Object(map[string]any{"json": "null", "bytes": bridge.Bytes(result.Stdout),
		"exit": result.Exit, "stderr": result.Stderr})
}
