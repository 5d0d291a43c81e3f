package api

import (
	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
)

var playSpec = withFilesFlag(demo.Spec{Flags: cli.PlayFlags()})

// Play plays a scenario as klog play does, and returns its output in both formats. The options are
// cli.PlayFlags and "files". An error in the script is in the Result.
//
// Errors: *Error with code invalid-option, or failed if the files cannot be read.
// Concurrency: any number of calls at once.
func Play(script []byte, given []demo.Set) (Result, error) {
	v, err := playSpec.Read(given)
	if err != nil {
		return Result{}, errorOf(playSpec, err)
	}
	s := scenario.Play(script, cli.PlayOptions(v, true))
	res := Result{JSON: s.JSON(), Text: []byte(s.Text()), Exit: s.Exit(),
		Stderr: cli.PlayErrors("script", s)}
	if v.Bool(filesFlag.Name) { // last, since it ends the session
		if res.Files, err = sessionFiles(s); err != nil {
			return Result{}, errorOf(playSpec, err)
		}
	}
	return res, nil
}
