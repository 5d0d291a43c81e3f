//go:build js

// Package lesson is the engine as a page runs it: GOOS=js, in a worker or wherever the host
// starts it, on a memory file system that lives as long as the program.
//
// It puts its functions on an object klog of the global object that it was started with
// (the host makes that one for it alone; the page's is never touched), calls klog.ready when
// the host put such a function there, and waits for calls for ever. Where the host put a number
// klog.steps there, and it is more than 0, no call does more steps (api.Limit), and each gives way
// to the host's event loop now and then. During a long playground or playLine call, the host's
// klog.monitor(line, done, warning) is told how far the script is: see scenario.Monitor.
//
//	klog.demo(name, options)       -> Promise<{json: string, bytes: Uint8Array}>
//	klog.run(words)                -> Promise<{json: string, bytes: Uint8Array, exit: number,
//	                                           stderr: string}>
//	klog.inspect(bytes, options)   -> Promise<{json: Uint8Array, bytes: Uint8Array, exit: number,
//	                                           stderr: string}>
//	klog.play(bytes, options)      -> as inspect
//	klog.playground(bytes, request) -> as inspect; see scenario.Playground
//	klog.recovery(original, damaged, request) -> as check; see package recovery
//	klog.check(exercise)           -> Promise<{json: string, bytes: Uint8Array}>, no bytes
//	klog.playLine(words, read)     -> as run: "klog play", for the package's command
//	klog.demoLine(words, disk)     -> as run: a demo, with --dir on that command's disk
//	klog.experiment(name, options) -> Promise<{json: string, bytes: Uint8Array}>, no bytes
//	klog.parseDemo(line), klog.runDemo(line) -> as in wasm/demos, for <klog-quote>
//	klog.playQuote(line, script)   -> as check: a scenario, for <klog-quote>; see cli.PlayQuote
//	klog.version                   -> string
//
// The name is a demo's ("produce") or its function's ("produceDemo"), or an experiment's; options
// are by JSON name; words are a command line as one string or as an array, without "klog".
// Rejections are what package bridge says. The JSON of inspect may be large, and stays bytes.
// With the option "files", demo and play also give files: [{name: string, bytes: Uint8Array}].
package lesson

import (
	"bytes"
	"runtime"
	"syscall/js"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
	"kaenlog/wasm/api"
	"kaenlog/wasm/internal/bridge"
	"kaenlog/wasm/internal/demos"
	"kaenlog/wasm/internal/host"
)

// Handler answers a call that has bytes and an object of texts, with JSON.
type Handler func(data []byte, request map[string]string) []byte

func (h Handler) call(args []js.Value) (any, error) {
	request, err := textsOf(argument(args, 1))
	if err != nil {
		return nil, err
	}
	data, err := bridge.BytesOf(argument(args, 0), func(int) error { return nil })
	if err != nil {
		return nil, err
	}
	json := string(h(data, request))
	return bridge.Object(map[string]any{"json": json, "bytes": bridge.Bytes()}), nil
}

// ballast makes the garbage collector wait longer while the heap is small: most runs allocate much
// and keep little. A higher GC percent would also multiply the memory of a long run, which wasm
// never gives back, and a memory limit would make that run collect all the time.
var ballast = make([]byte, 16<<20)

// Serve exports the engine's functions and some more, and never returns.
func Serve(more map[string]Handler) {
	defer runtime.KeepAlive(ballast)
	klog := host.Object()
	engine := api.New()
	if steps := klog.Get("steps"); steps.Type() == js.TypeNumber && steps.Int() > 0 {
		engine.Limit(int64(steps.Int()), bridge.GiveWay())
	}
	klog.Set("demo", bridge.Func("demo", func(args []js.Value) (any, error) {
		return runDemo(engine, argument(args, 0), argument(args, 1))
	}))
	klog.Set("run", bridge.Func("run", func(args []js.Value) (any, error) {
		return runLine(engine, argument(args, 0))
	}))
	klog.Set("inspect", bridge.Func("inspect", func(args []js.Value) (any, error) {
		return inspect(argument(args, 0), argument(args, 1))
	}))
	klog.Set("play", bridge.Func("play", func(args []js.Value) (any, error) {
		return play(argument(args, 0), argument(args, 1))
	}))
	monitor := &hostMonitor{klog}
	answer := scenario.MonitoredPlayground(monitor)
	klog.Set("playground", bridge.Func("playground", func(args []js.Value) (any, error) {
		return playground(answer, argument(args, 0), argument(args, 1))
	}))
	klog.Set("recovery", bridge.Func("recovery", func(args []js.Value) (any, error) {
		return recoverSegment(argument(args, 0), argument(args, 1), argument(args, 2))
	}))
	klog.Set("check", bridge.Func("check", func(args []js.Value) (any, error) {
		return check(argument(args, 0))
	}))
	klog.Set("playLine", bridge.Func("playLine", func(args []js.Value) (any, error) {
		return playLine(argument(args, 0), argument(args, 1), monitor)
	}))
	klog.Set("demoLine", bridge.Func("demoLine", func(args []js.Value) (any, error) {
		return demoLine(argument(args, 0), argument(args, 1))
	}))
	klog.Set("playQuote", bridge.Func("playQuote", func(args []js.Value) (any, error) {
		return playQuote(argument(args, 0), argument(args, 1))
	}))
	klog.Set("experiment", bridge.Func("experiment", func(args []js.Value) (any, error) {
		return experiment(argument(args, 0), argument(args, 1))
	}))
	demos.Export(klog)
	for name, handler := range more {
		klog.Set(name, bridge.Func(name, handler.call))
	}
	klog.Set("version", api.Version())
	host.Serve(klog)
}

// runDemo runs a demo with the options given and returns its shape and its text.
func runDemo(engine *api.API, name, options js.Value) (any, error) {
	sets, err := named(name, options)
	if err != nil {
		return nil, err
	}
	result, err := engine.Demo(name.String(), sets)
	if err != nil {
		return nil, crossing(err)
	}
	return withFiles(result.Files, map[string]any{
		"json":  string(result.JSON),
		"bytes": bridge.Bytes(result.Text),
	}), nil
}

// experiment runs an experiment with the options given, and returns its JSON, and no bytes.
func experiment(name, options js.Value) (any, error) {
	sets, err := named(name, options)
	if err != nil {
		return nil, err
	}
	json, err := api.Experiment(name.String(), sets)
	if err != nil {
		return nil, crossing(err)
	}
	return bridge.Object(map[string]any{"json": string(json), "bytes": bridge.Bytes()}), nil
}

// named reads the options of a call that names a demo or an experiment.
func named(name, options js.Value) ([]demo.Set, error) {
	if name.Type() != js.TypeString {
		return nil, &bridge.Error{Code: bridge.CodeUsage, Message: "the name must be a string"}
	}
	return setsOf(options)
}

// runLine runs a whole command line; a command that fails is no rejection, it has an exit
// status and a line on stderr.
func runLine(engine *api.API, line js.Value) (any, error) {
	var result api.Result
	if line.Type() == js.TypeString {
		result = engine.RunLine(line.String())
	} else {
		words, err := bridge.Strings(line)
		if err != nil {
			return nil, err
		}
		result = engine.Run(words)
	}
	return bridge.Object(map[string]any{
		"json":   string(result.JSON),
		"bytes":  bridge.Bytes(result.Text),
		"exit":   result.Exit,
		"stderr": result.Stderr,
	}), nil
}

// inspect tells what is in the bytes of a segment file; damage is no rejection.
func inspect(v, options js.Value) (any, error) {
	sets, err := setsOf(options)
	if err != nil {
		return nil, err
	}
	data, err := bridge.BytesOf(v, func(size int) error {
		if size > api.MaxInspectBytes {
			return crossing(api.TooManyBytes(int64(size)))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	result, err := api.Inspect(data, sets)
	if err != nil {
		return nil, crossing(err)
	}
	return bridge.Object(map[string]any{
		"json":   bridge.Bytes(result.JSON...),
		"bytes":  bridge.Bytes(result.Text...),
		"exit":   result.Exit,
		"stderr": result.Stderr,
	}), nil
}

// play plays a scenario; an error in the script is no rejection.
func play(v, options js.Value) (any, error) {
	sets, err := setsOf(options)
	if err != nil {
		return nil, err
	}
	script, err := bridge.BytesOf(v, func(int) error { return nil })
	if err != nil {
		return nil, err
	}
	result, err := api.Play(script, sets)
	if err != nil {
		return nil, crossing(err)
	}
	return withFiles(result.Files, map[string]any{
		"json":   bridge.Bytes(result.JSON),
		"bytes":  bridge.Bytes(result.Text),
		"exit":   result.Exit,
		"stderr": result.Stderr,
	}), nil
}

// playground answers a request of <klog-playground>.
func playground(
	answer func([]byte, map[string]string) ([]byte, *scenario.Session), v, options js.Value,
) (any, error) {
	request, err := textsOf(options)
	if err != nil {
		return nil, err
	}
	script, err := bridge.BytesOf(v, func(int) error { return nil })
	if err != nil {
		return nil, err
	}
	json, session := answer(script, request)
	return bridge.Object(map[string]any{
		"json":   bridge.Bytes(json),
		"bytes":  bridge.Bytes([]byte(session.Text())),
		"stderr": cli.PlayErrors("script", session),
	}), nil
}

// withFiles returns an answer with these properties, and with the files unless they are nil.
func withFiles(files []demo.File, properties map[string]any) js.Value {
	if files != nil {
		list := make([]any, len(files))
		for i, f := range files {
			list[i] = bridge.Object(map[string]any{"name": f.Name, "bytes": bridge.Bytes(f.Data)})
		}
		properties["files"] = list
	}
	return bridge.Object(properties)
}

// check returns the problems of an exercise, whose parts are the fields of an object.
func check(exercise js.Value) (any, error) {
	part, err := textsOf(exercise)
	if err != nil {
		return nil, err
	}
	e := scenario.Exercise{Setup: part["setup"], Script: part["script"], Goal: part["goal"],
		Solution: part["solution"], Commands: part["commands"]}
	var items [][]byte
	for _, p := range e.Check() {
		items = append(items, cli.AppendObject(nil, "part", p.Part, "line", p.Line, "message", p.Message))
	}
	json := "[" + string(bytes.Join(items, []byte(","))) + "]"
	return bridge.Object(map[string]any{"json": json, "bytes": bridge.Bytes()}), nil
}

// textsOf reads an object's fields as text.
func textsOf(object js.Value) (map[string]string, error) {
	given, err := bridge.Options(object)
	texts := map[string]string{}
	for _, o := range given {
		texts[o.Name] = o.Text
	}
	return texts, err
}

// setsOf reads an options object.
func setsOf(options js.Value) ([]demo.Set, error) {
	given, err := bridge.Options(options)
	sets := make([]demo.Set, len(given))
	for i, o := range given {
		sets[i] = demo.Set{Name: o.Name, Text: o.Text}
	}
	return sets, err
}

// crossing gives err in the form in which it crosses to JavaScript.
func crossing(err error) error {
	e := api.ErrorOf(err)
	return &bridge.Error{Code: e.Code, Field: e.Field, Message: e.Message}
}

func argument(args []js.Value, i int) js.Value {
	if i < len(args) {
		return args[i]
	}
	return js.Undefined()
}
