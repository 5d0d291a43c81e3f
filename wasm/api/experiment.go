package api

import (
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/cli"
)

// Experiment runs one of the lessons' experiments, and returns what the engine did as JSON on one
// line. Of an option given twice, the last counts.
//
// Errors: *Error with code usage for an unknown name, with code invalid-option, and with code
// failed when the engine fails.
//
// Concurrency: any number of calls at once.
func Experiment(name string, given []demo.Set) ([]byte, error) {
	var names []string
	for _, e := range cli.Experiments() {
		if e.Name == name {
			return runExperiment(e, given)
		}
		names = append(names, e.Name)
	}
	return nil, &Error{Name: ErrorName, Code: CodeUsage,
		Message: "unknown experiment " + cli.Quote(name) + ": use " + strings.Join(names, ", ")}
}

func runExperiment(e cli.Experiment, given []demo.Set) ([]byte, error) {
	spec, err := e.Spec()
	if err != nil {
		return nil, errorOf(spec, err)
	}
	values, err := spec.Read(given)
	if err != nil {
		return nil, errorOf(spec, err)
	}
	json, err := e.Run(values)
	if err != nil {
		return nil, errorOf(spec, err)
	}
	return json, nil
}
