// Package excerpt extracts and highlights the Go code that lessons show: the lines between the
// comments "//lesson:begin NAME" and "//lesson:end NAME".
package excerpt

import (
	"bytes"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"strings"
	"unicode/utf8"

	"kaenlog/scripts/site/source"
)

const (
	prefix     = "//lesson:"
	maxColumns = 72
	tab        = "    "
)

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

// extract adds a file's excerpts to all. It scans tokens, so that markers in strings do not count.
func extract(file string, src []byte, all map[string]Excerpt, errs *source.Errors) {
	lines := strings.Split(string(src), "\n")
	f := token.NewFileSet().AddFile(file, -1, len(src))
	var s scanner.Scanner
	s.Init(f, src, nil, scanner.ScanComments)
	var open string
	var begin source.Pos
	for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
		marker, ok := strings.CutPrefix(text, prefix)
		if kind != token.COMMENT || !ok {
			continue
		}
		pos := source.At(file, src, f.Offset(at))
		line, words := strings.TrimSpace(lines[pos.Line-1]), strings.Fields(marker)
		switch {
		case len(words) != 2 || words[0] != "begin" && words[0] != "end" || line != text:
			errs.Add(pos, "want //lesson:begin NAME or //lesson:end NAME alone on its line, found %q", line)
		case words[0] == "begin" && open != "":
			errs.Add(pos, "excerpt %q begins inside %q", words[1], open)
		case words[0] == "begin":
			open, begin = words[1], pos
		case words[1] != open:
			errs.Add(pos, "excerpt %q has no begin marker", words[1])
		default:
			if other, ok := all[open]; ok {
				errs.Add(begin, "excerpt %q is already defined at %s", open, other.Pos)
			}
			all[open] = Excerpt{begin, dedent(begin, lines[begin.Line:pos.Line-1], errs)}
			open = ""
		}
	}
	if open != "" {
		errs.Add(begin, "excerpt %q has no end marker", open)
	}
}

// dedent removes the common indentation and the surrounding blank lines.
func dedent(begin source.Pos, lines []string, errs *source.Errors) string {
	indent := maxColumns
	for _, line := range lines {
		if rest := strings.TrimLeft(line, "\t"); rest != "" {
			indent = min(indent, len(line)-len(rest))
		}
	}
	var code string
	for i, line := range lines {
		line = strings.ReplaceAll(line[min(indent, len(line)):], "\t", tab)
		if n := utf8.RuneCountInString(line); n > maxColumns {
			errs.Add(source.Pos{File: begin.File, Line: begin.Line + 1 + i},
				"excerpt line has %d columns; the limit is %d", n, maxColumns)
		}
		code += line + "\n"
	}
	if code = strings.Trim(code, "\n"); code == "" {
		errs.Add(begin, "empty excerpt")
	}
	return code + "\n"
}
