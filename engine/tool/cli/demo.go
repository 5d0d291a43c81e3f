package cli

import (
	"errors"
	"io/fs"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/internal/cliargs"
)

func (env Env) runDemo(spec demo.Spec, command string, words cliargs.Args) Result {
	o, err := spec.Parse(words.Given)
	if err != nil {
		return demoFailure(spec, command, err)
	}
	var run *demo.Run
	if o.Dir == "" {
		run, err = demo.Do(spec, nil, o)
	} else {
		run, err = env.DemoInDir(spec, o)
	}
	if err != nil {
		return demoFailure(spec, command, err)
	}
	if words.JSON {
		return Result{Stdout: append(AppendRun(nil, run), '\n'), Run: run}
	}
	return Result{Stdout: []byte(run.Text()), Run: run}
}

func demoFailure(spec demo.Spec, command string, err error) Result {
	if bad, ok := errors.AsType[*demo.FlagError](err); ok {
		return wrong(command+": "+flagMessage("--"+bad.Field, bad), usageLine(spec))
	}
	return Result{Exit: ExitFailed, Stderr: "klog: " + command + ": " + OneLine(err.Error()) + "\n"}
}

// DemoInDir runs a demo where Place finds o.Dir. The run's flags and the errors show that directory
// as the user typed it.
//
// Errors: *demo.FlagError for an invalid path, before anything is touched; any other for a run that
// failed.
func (env Env) DemoInDir(spec demo.Spec, o demo.Options) (*demo.Run, error) {
	typed := o.Dir
	if !utf8.ValidString(typed) || strings.IndexByte(typed, 0) >= 0 {
		return nil, &demo.FlagError{Field: "dir", JSON: "dir", Found: typed,
			Allowed: "a UTF-8 path without NUL bytes"}
	}
	fsys, name, err := env.Place(typed)
	if err != nil {
		return nil, newDirError(typed, "", err)
	}
	if !fs.ValidPath(name) {
		return nil, newDirError(typed, "", fs.ErrInvalid)
	}
	o.Dir = name
	run, err := demo.Do(spec, fsys, o)
	if err != nil {
		return nil, newDirError(typed, name, err)
	}
	for i := range run.Flags {
		if run.Flags[i].Name == "dir" {
			run.Flags[i].V = typed
		}
	}
	return run, nil
}
