package toolchain

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Module describes a Go module, as go list reports it.
type Module struct {
	Path, Version, Dir string
	Main               bool
	Replace            *Module
}

// LinkedModules lists the third-party modules that are linked into pkgs.
func (t Go) LinkedModules(env []string, pkgs ...string) ([]Module, error) {
	out, err := t.Run(env, append([]string{"list", "-deps", "-json=Module"}, pkgs...)...)
	if err != nil {
		return nil, err
	}
	found := map[string]Module{}
	for dec := json.NewDecoder(bytes.NewReader(out)); ; {
		var p struct{ Module *Module }
		if err := dec.Decode(&p); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, fmt.Errorf("go list -deps %s: %w", strings.Join(pkgs, " "), err)
		}
		if p.Module == nil || p.Module.Main {
			continue // the standard library, and this project
		}
		m := *p.Module
		if m.Replace != nil {
			m.Dir = m.Replace.Dir
		}
		found[m.Path] = m
	}
	return sortedByPath(found), nil
}

func sortedByPath(found map[string]Module) []Module {
	var all []Module
	for _, m := range found {
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b Module) int { return strings.Compare(a.Path, b.Path) })
	return all
}

// Module finds a required module in the module cache, downloading it if needed.
func (t Go) Module(path string) (m Module, err error) {
	out, err := t.Run(nil, "mod", "download", "-json", path)
	if err == nil {
		err = json.Unmarshal(out, &m)
	}
	return m, err
}
