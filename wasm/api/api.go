// Package api is what a page may ask of the engine, in plain Go: the demos as functions,
// klog's command line, and errors as data. The program that a page loads only carries it
// over the border to JavaScript, so all of it is tested where Go is tested.
package api

import (
	"strings"
	"sync"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
)

// API answers calls. It owns one file system in memory that lives as long as it does: what
// a demo wrote to a --dir is there for the next call.
//
// Concurrency: calls from many goroutines run one after another.
type API struct {
	mu    sync.Mutex
	fsys  vfs.FS // made at the first call that needs it
	meter *meter // nil: calls have no limit

	// again runs each demo until one fails, and gives none: in the build endless.
	again bool
}

// Result is what a call gave.
type Result struct {
	JSON   []byte // the run's shape (cli.AppendRun); "null" when no demo has run
	Text   []byte // what klog would have printed on standard output
	Exit   int
	Stderr string
	Files  []demo.File // what the run wrote, sorted by name; nil without the option "files"
}

// New makes an API with an empty file system.
func New() *API { return &API{again: endless} }

// Version gives klog's version.
func Version() string { return cli.Version }

// Demo runs the demo of that name: as a function ("produceDemo"), as in the run's shape
// ("produce") or as a command ("produce-demo"). Options are named as in JavaScript
// ("nowMs") or on the command line ("now-ms"); of one given twice the last counts. They are the
// demo's flags, and "files".
//
// Errors: *Error, always. Nothing has run when its code is usage or invalid-option.
func (a *API) Demo(name string, given []demo.Set) (res Result, err error) {
	spec, ok := demo.SpecOf(name)
	if !ok {
		return Result{}, unknownDemo(name)
	}
	a.alone(func() { res, err = a.run(withFilesFlag(spec), given) })
	return res, err
}

// run runs a demo for a call that is alone.
func (a *API) run(spec demo.Spec, given []demo.Set) (Result, error) {
	res, err := a.once(spec, given)
	for a.again && err == nil {
		res, err = a.once(spec, given)
	}
	if a.meter.isSpent() { // whatever the engine made of it
		return Result{}, &Error{Name: ErrorName, Code: CodeBudget, Message: errSpent.Error(),
			cause: err}
	}
	if err != nil {
		return Result{}, errorOf(spec, err)
	}
	return res, nil
}

// Run does what a command line says, as the native klog would; argv comes without the word
// "klog". Wrong words and failures are in the Result, as they would be on a terminal.
func (a *API) Run(argv []string) (res Result) {
	a.alone(func() { res = resultOf(cli.Run(argv, a.env())) })
	return res
}

// RunLine is Run for a command line in one piece, as a person types it: see SplitLine. A
// line that can't be taken apart is wrong words.
func (a *API) RunLine(line string) Result {
	argv, err := SplitLine(line)
	if err != nil {
		return resultOf(cli.Wrong(err.Error()))
	}
	return a.Run(argv)
}

func resultOf(r cli.Result) Result {
	json := []byte("null")
	if r.Run != nil {
		json = cli.AppendRun(nil, r.Run)
	}
	return Result{JSON: json, Text: r.Stdout, Exit: r.Exit, Stderr: r.Stderr}
}

// alone runs one call at a time. A call that panics, or comes to its limit, leaves files open
// behind it, so the file system goes with it and the next call begins with an empty one.
func (a *API) alone(call func()) {
	a.mu.Lock()
	done := false
	defer func() {
		if !done || a.meter.isSpent() {
			a.fsys = nil
		}
		a.mu.Unlock()
	}()
	a.meter.reset()
	call()
	done = true
}

func (a *API) env() cli.Env { return cli.Env{Place: a.place} }

func (a *API) once(spec demo.Spec, given []demo.Set) (Result, error) {
	values, err := spec.Read(given)
	if err != nil {
		return Result{}, err
	}
	o, err := spec.Parse(given)
	if err != nil {
		return Result{}, err
	}
	run, fsys, dir, err := a.do(spec, o)
	if err != nil {
		return Result{}, err
	}
	res := Result{JSON: cli.AppendRun(nil, run), Text: []byte(run.Text())}
	if values.Bool(filesFlag.Name) {
		res.Files, err = demo.ReadFiles(fsys, dir)
	}
	return res, err
}

// do runs a demo, and returns where its files are, as demo.ReadFiles takes it.
func (a *API) do(spec demo.Spec, o demo.Options) (run *demo.Run, _ vfs.FS, dir string, _ error) {
	if o.Dir == "" {
		memory, err := a.memory()
		if err == nil {
			run, err = demo.DoAlone(spec, memory, o)
		}
		return run, memory, "", err
	}
	run, err := a.env().DemoInDir(spec, o)
	if err != nil {
		return nil, nil, "", err
	}
	fsys, dir, err := a.place(o.Dir)
	return run, fsys, dir, err
}

// memory makes a file system whose calls count.
func (a *API) memory() (vfs.FS, error) {
	fsys, err := vfs.NewMemory()
	if err != nil || a.meter == nil {
		return fsys, err
	}
	return countedFS{fsys, a.meter}, nil
}

// place implements cli.Env's Place in the API's own file system.
func (a *API) place(dir string) (vfs.FS, string, error) {
	if a.fsys == nil {
		fsys, err := a.memory()
		if err != nil {
			return nil, "", err
		}
		a.fsys = fsys
	}
	return cli.InTree(a.fsys)(dir)
}

func unknownDemo(name string) *Error {
	var names []string
	for _, s := range demo.Specs() {
		names = append(names, s.Function)
	}
	return &Error{Name: ErrorName, Code: CodeUsage,
		Message: "unknown demo " + cli.Quote(name) + ": use " + strings.Join(names, ", ")}
}
