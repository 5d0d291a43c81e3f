package api

import (
	"slices"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
)

// filesFlag asks for Result.Files. It is an option of this API only: klog has --dir and --export.
var filesFlag = demo.Flag{Name: "files", JSON: "files", Kind: demo.KindBool, Default: "false"}

func withFilesFlag(spec demo.Spec) demo.Spec {
	spec.Flags = append(slices.Clone(spec.Flags), filesFlag)
	return spec
}

// sessionFiles returns what klog play --export writes: nothing, if the script does not parse.
func sessionFiles(s *scenario.Session) ([]demo.File, error) {
	files := []demo.File{}
	if s.Exit() == cli.ExitWrong {
		return files, nil
	}
	list, err := s.Files()
	for _, f := range list {
		files = append(files, demo.File(f))
	}
	return files, err
}
