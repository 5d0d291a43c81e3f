package api

import (
	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
)

var playSpec = demo.Spec{Flags: []demo.Flag{cli.PlayLang()}}

// Play plays a scenario as klog play does, and returns its output in both formats. The only option
// is "lang". An error in the script is in the Result.
//
// Errors: *Error with code invalid-option.
// Concurrency: any number of calls at once.
func Play(script []byte, given []demo.Set) (Result, error) {
	v, err := playSpec.Read(given)
	if err != nil {
		return Result{}, errorOf(playSpec, err)
	}
	s := scenario.Play(script, scenario.Options{Thai: v["lang"] == "th", JSON: true})
	return Result{JSON: s.JSON(), Text: []byte(s.Text()), Exit: s.Exit(),
		Stderr: cli.PlayErrors("script", s)}, nil
}
