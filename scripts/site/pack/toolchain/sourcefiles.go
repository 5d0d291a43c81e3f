package toolchain

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
)

// SourceFiles lists the files of this module that the compiler needs for a program, as paths from
// the module's root. It includes the packages' files for other systems, and leaves out their tests.
func (t Go) SourceFiles(program string) ([]string, error) {
	out, err := t.Run(TargetEnv("linux", "amd64"), "list", "-deps",
		"-json=ImportPath,Module,GoFiles,IgnoredGoFiles,EmbedFiles", program)
	if err != nil {
		return nil, err
	}
	var files []string
	for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); {
		var p struct {
			ImportPath                          string
			Module                              *Module
			GoFiles, IgnoredGoFiles, EmbedFiles []string
		}
		if err := packages.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list -deps %s: %w", program, err)
		}
		if p.Module == nil || !p.Module.Main {
			continue // the standard library, or a module that Go downloads
		}
		dir := strings.TrimPrefix(p.ImportPath, p.Module.Path+"/")
		for _, name := range slices.Concat(p.GoFiles, p.IgnoredGoFiles, p.EmbedFiles) {
			if !strings.HasSuffix(name, "_test.go") {
				files = append(files, path.Join(dir, name))
			}
		}
	}
	return files, nil
}
