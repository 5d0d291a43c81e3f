//go:build js

// Command inspector is the wasm module that checks a user's own files. It is separate from the
// lessons' module because it links the codecs, and it starts in the same way.
//
//	klog.report(files, progress) -> Promise<{json: string, bytes: Uint8Array}>, no bytes
//	klog.batches(file, pos)      -> the same
//	klog.batch(file, pos)        -> the same
//	klog.version                 -> string
//
// A file is {name, size, read(pos, length)}, where read returns a Uint8Array synchronously.
// progress(done, total) is optional. A call does not yield to the event loop: to stop it,
// terminate its worker.
package main

import (
	"errors"
	"fmt"
	"math"
	"runtime"
	"runtime/debug"
	"sync"
	"syscall/js"

	"kaenlog/engine/cli"
	"kaenlog/wasm/bridge"
	"kaenlog/wasm/internal/inspector"
)

func main() {
	debug.SetMemoryLimit(64 << 20) // linear memory never shrinks, so collect before it grows
	host := js.Global().Get("klog")
	if host.IsUndefined() {
		host = bridge.Object(nil)
		js.Global().Set("klog", host)
	}
	var busy sync.Mutex
	for name, fn := range map[string]func(a, b js.Value) ([]byte, error){
		"report": report, "batches": at(inspector.Batches), "batch": at(inspector.Batch),
	} {
		host.Set(name, bridge.Func(name, func(args []js.Value) (any, error) {
			busy.Lock()
			defer busy.Unlock()
			args = append(args, js.Undefined(), js.Undefined())
			json, err := fn(args[0], args[1])
			return bridge.Object(map[string]any{"json": string(json), "bytes": bridge.Bytes()}), err
		}))
	}
	host.Set("version", cli.Version)
	if ready := host.Get("ready"); ready.Type() == js.TypeFunction {
		ready.Invoke()
	}
	select {}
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
		Read: func(b []byte, pos int64) (err error) {
			defer func() { // read throws if the file was changed or removed after it was chosen
				if p := recover(); p != nil {
					err = fmt.Errorf("%v", p)
				}
			}()
			releaseArrays(len(b))
			if js.CopyBytesToGo(b, v.Call("read", pos, len(b))) < len(b) {
				return errors.New("the file is shorter than when it was opened")
			}
			return nil
		}}, nil
}

// unreleased is the number of bytes read since the last collection.
var unreleased int

// releaseArrays lets JavaScript free the arrays that read returned. syscall/js keeps each until
// its finalizer runs, which takes a collection and a yield. A walk would cause neither, and so the
// whole file would stay in memory.
func releaseArrays(reading int) {
	if unreleased += reading; unreleased > 8<<20 {
		unreleased = 0
		runtime.GC()
		runtime.Gosched()
	}
}

func isSize(v js.Value) bool {
	return v.Type() == js.TypeNumber && v.Float() >= 0 && v.Float() < 1<<53 &&
		v.Float() == math.Trunc(v.Float())
}

func usage(message string) error { return &bridge.Error{Code: bridge.CodeUsage, Message: message} }
