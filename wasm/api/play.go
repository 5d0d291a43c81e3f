package api

import (
	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
)

var playSpec = demo.Spec{Flags: cli.PlayFlags()}

// Play plays a scenario as klog play does, and returns its output in both formats. The options are
// cli.PlayFlags. An error in the script is in the Result.
//
// Errors: *Error with code invalid-option.
// Concurrency: any number of calls at once.
func Play(script []byte, given []demo.Set) (Result, error) {
	v, err := playSpec.Read(given)
	if err != nil {
		return Result{}, errorOf(playSpec, err)
	}
	s := scenario.Play(script, cli.PlayOptions(v, true))
	return Result{JSON: s.JSON(), Text: []byte(s.Text()), Exit: s.Exit(),
		Stderr: cli.PlayErrors("script", s)}, nil
}
