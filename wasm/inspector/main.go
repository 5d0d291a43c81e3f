//go:build js

// Command inspector is the wasm module that checks a user's own files. It is separate from the
// lessons' module because it links the codecs, and it starts in the same way.
//
//	klog.report(files, progress) -> Promise<{json: string, bytes: Uint8Array}>, no bytes
//	klog.batches(file, pos)      -> the same
//	klog.batch(file, pos)        -> the same
//	klog.sample(kind)            -> the same
//	klog.version                 -> string
//
// A file is {name, size, read(pos, length)}. read returns a Uint8Array or a Promise of one, and may
// reuse its buffer for the next read. progress(done, total) is optional. To stop a call, terminate
// its worker.
package main

import (
	"errors"
	"math"
	"runtime/debug"
	"sync"
	"syscall/js"

	"kaenlog/engine/tool/cli"
	"kaenlog/wasm/internal/bridge"
	"kaenlog/wasm/internal/host"
	"kaenlog/wasm/internal/inspector"
)

func main() {
	debug.SetMemoryLimit(64 << 20) // linear memory never shrinks, so collect before it grows
	klog := host.Object()
	var busy sync.Mutex
	for name, fn := range map[string]func(a, b js.Value) ([]byte, error){
		"report": report, "batches": at(inspector.Batches), "batch": at(inspector.Batch),
		"sample": func(kind, _ js.Value) ([]byte, error) { return inspector.Sample(kind.String()) },
	} {
		klog.Set(name, bridge.Func(name, func(args []js.Value) (any, error) {
			busy.Lock()
			defer busy.Unlock()
			args = append(args, js.Undefined(), js.Undefined())
			json, err := fn(args[0], args[1])
			return bridge.Object(map[string]any{"json": string(json), "bytes": bridge.Bytes()}), err
		}))
	}
	klog.Set("version", cli.Version)
	host.Serve(klog)
}

func report(list, progress js.Value) (_ []byte, err error) {
	if !list.InstanceOf(js.Global().Get("Array")) {
		return nil, usage("the files must be an array")
	}
	files := make([]inspector.File, list.Length())
	for i := range files {
		if files[i], err = fileOf(list.Index(i)); err != nil {
			return nil, err
		}
	}
	if progress.Type() != js.TypeFunction {
		return inspector.Report(files, nil)
	}
	return inspector.Report(files, func(done, total int64) { progress.Invoke(done, total) })
}

// at adapts a function of a file and a position.
func at(fn func(inspector.File, int64) ([]byte, error)) func(file, pos js.Value) ([]byte, error) {
	return func(file, pos js.Value) ([]byte, error) {
		f, err := fileOf(file)
		if err != nil {
			return nil, err
		}
		if !isSize(pos) {
			return nil, usage("the position must be a non-negative integer")
		}
		return fn(f, int64(pos.Float()))
	}
}

func fileOf(v js.Value) (inspector.File, error) {
	if v.Type() != js.TypeObject || v.Get("name").Type() != js.TypeString ||
		!isSize(v.Get("size")) || v.Get("read").Type() != js.TypeFunction {
		return inspector.File{}, usage("a file must be {name, size, read(pos, length)}")
	}
	return inspector.File{Name: v.Get("name").String(), Size: int64(v.Get("size").Float()),
		Read: func(b []byte, pos int64) error {
			// read fails if the file was changed or removed after it was chosen
			array, err := await(v.Get("read").Call("bind", v, pos, len(b)))
			if err == nil && js.CopyBytesToGo(b, array) < len(b) {
				return errors.New("the file is shorter than when it was opened")
			}
			return err
		}}, nil
}

// await calls a JavaScript function and waits for its result.
func await(fn js.Value) (value js.Value, err error) {
	done := make(chan struct{})
	resolve := js.FuncOf(func(_ js.Value, args []js.Value) any {
		value = args[0]
		close(done)
		return nil
	})
	defer resolve.Release()
	reject := js.FuncOf(func(_ js.Value, args []js.Value) any {
		err = errors.New(js.Global().Call("String", args[0]).String())
		close(done)
		return nil
	})
	defer reject.Release()
	js.Global().Get("Promise").Call("resolve").Call("then", fn).Call("then", resolve, reject)
	<-done
	return value, err
}

func isSize(v js.Value) bool {
	return v.Type() == js.TypeNumber && v.Float() >= 0 && v.Float() < 1<<53 &&
		v.Float() == math.Trunc(v.Float())
}

func usage(message string) error { return &bridge.Error{Code: bridge.CodeUsage, Message: message} }
