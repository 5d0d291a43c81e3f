// Package excerpt extracts the code that lessons show: the lines between the comments
// "//lesson:begin NAME" and "//lesson:end NAME".
package excerpt

import (
	"bytes"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"strings"

	"kaenlog/scripts/site/source"
)

const prefix = "//lesson:"

var goFormat = format{tabWidth: 4, maxColumns: 72}

// Excerpt is a piece of Go code, dedented and with tabs expanded.
type Excerpt struct {
	source.Pos // of its begin marker
	Code       string
}

// Find returns every excerpt in the repository's Go files by name. It reports markers that are
// malformed, unpaired or duplicated, and lines that are too wide.
func Find(repo fs.FS, errs *source.Errors) map[string]Excerpt {
	all := map[string]Excerpt{}
	for _, dir := range []string{"engine", "scripts", "wasm"} {
		err := fs.WalkDir(repo, dir, func(file string, e fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case e.IsDir() && e.Name() == "testdata":
				return fs.SkipDir
			case e.IsDir() || path.Ext(file) != ".go":
				return nil
			}
			src, err := fs.ReadFile(repo, file)
			if bytes.Contains(src, []byte(prefix)) {
				extract(file, src, all, errs)
			}
			return err
		})
		if err != nil {
			errs.Add(source.Start(dir), "%v", err)
		}
	}
	return all
}

// extract adds a file's excerpts to all.
func extract(file string, src []byte, all map[string]Excerpt, errs *source.Errors) {
	lines := strings.Split(string(src), "\n")
	for _, s := range pairMarkers(goMarkers(file, src, errs), errs) {
		name := s.begin.name
		if other, ok := all[name]; ok {
			errs.Add(s.begin.Pos, "excerpt %q is already defined at %s", name, other.Pos)
		}
		all[name] = Excerpt{s.begin.Pos, s.code(lines, goFormat, errs)}
	}
}

// goMarkers returns a Go file's markers. It scans tokens, so that markers in strings do not count.
func goMarkers(file string, src []byte, errs *source.Errors) (markers []marker) {
	lines := strings.Split(string(src), "\n")
	f := token.NewFileSet().AddFile(file, -1, len(src))
	var s scanner.Scanner
	s.Init(f, src, nil, scanner.ScanComments)
	for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
		rest, isMarker := strings.CutPrefix(text, prefix)
		if kind != token.COMMENT || !isMarker {
			continue
		}
		pos := source.At(file, src, f.Offset(at))
		line := strings.TrimSpace(lines[pos.Line-1])
		m, ok := parseMarker(pos, rest)
		if !ok || line != text {
			errs.Add(pos, "want //lesson:begin NAME or //lesson:end NAME alone on its line, found %q", line)
			continue
		}
		markers = append(markers, m)
	}
	return markers
}
