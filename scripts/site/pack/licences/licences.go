// Package licences collects the licences of everything that is shipped.
package licences

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"kaenlog/scripts/site/pack/toolchain"
)

// FileName is the name under which Text is shipped.
const FileName = "licenses.txt"

// Licence is a shipped work and its licence files.
type Licence struct {
	name  string
	why   string // which part of dist/ it is in
	files []licenceFile
}

type licenceFile struct{ name, text string }

// licenceNames are the names, without ending and in capitals, of files that hold terms.
var licenceNames = []string{"LICENSE", "LICENCE", "COPYING", "NOTICE", "PATENTS"}

// licencesIn reads every file of terms in a folder. None at all is an error: what has no terms
// may not be shipped.
func licencesIn(dir string) ([]licenceFile, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var files []licenceFile
	for _, e := range entries {
		stem, _, _ := strings.Cut(e.Name(), ".")
		stem, _, _ = strings.Cut(stem, "-")
		if e.IsDir() || !slices.Contains(licenceNames, strings.ToUpper(stem)) ||
			filepath.Ext(e.Name()) == ".go" {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return nil, err
		}
		text := strings.ReplaceAll(string(data), "\r\n", "\n")
		files = append(files, licenceFile{name: e.Name(), text: strings.Trim(text, "\n")})
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no licence file in %s, whose code is included in dist/", dir)
	}
	return files, nil
}

// bundlerModule is esbuild's path: a few of its helper functions stand in the bundles.
const bundlerModule = "github.com/evanw/esbuild"

// ForSite collects the licences of the wasm programs, the bundler's helpers and the npm packages
// among inputs, which are paths below site/.
func ForSite(t toolchain.Go, inputs map[string]bool, programs ...string) ([]Licence, error) {
	all, err := ForPrograms(t, toolchain.WasmEnv, programs...)
	if err != nil {
		return nil, err
	}
	bundler, err := bundlerLicence(t)
	if err != nil {
		return nil, err
	}
	npm, err := npmLicences(filepath.Join(t.Root, "site"), inputs)
	if err != nil {
		return nil, err
	}
	return append(append(all, bundler), npm...), nil
}

// ForPrograms collects the licences of everything linked into programs built with env.
func ForPrograms(t toolchain.Go, env []string, programs ...string) ([]Licence, error) {
	own, err := licencesIn(t.Root)
	if err != nil {
		return nil, err
	}
	std, err := stdLicence(t)
	if err != nil {
		return nil, err
	}
	all := []Licence{{name: "kaen-log", why: "pages, scripts, wasm modules", files: own}, std}
	modules, err := t.LinkedModules(env, programs...)
	if err != nil {
		return nil, err
	}
	for _, m := range modules {
		files, err := licencesIn(m.Dir)
		if err != nil {
			return nil, err
		}
		all = append(all, Licence{name: m.Path + " " + m.Version, why: "wasm modules", files: files})
	}
	return all, nil
}

func stdLicence(t toolchain.Go) (Licence, error) {
	version, err := t.Run(nil, "env", "GOVERSION")
	if err != nil {
		return Licence{}, err
	}
	dir := t.GOROOT
	if _, err := os.Stat(filepath.Join(dir, "LICENSE")); err != nil {
		// Package managers move it out of GOROOT. This module of the Go project has the same text.
		m, err := t.Module("golang.org/x/sys")
		if err != nil {
			return Licence{}, err
		}
		dir = m.Dir
	}
	files, err := licencesIn(dir)
	if err != nil {
		return Licence{}, err
	}
	name := "Go " + strings.TrimPrefix(strings.TrimSpace(string(version)), "go")
	return Licence{name: name, why: "wasm modules (standard library and runtime), wasm_exec.js",
		files: files}, nil
}

func bundlerLicence(t toolchain.Go) (Licence, error) {
	m, err := t.Module(bundlerModule)
	if err != nil {
		return Licence{}, err
	}
	files, err := licencesIn(m.Dir)
	return Licence{name: m.Path + " " + m.Version, why: "scripts (the bundler's helpers)",
		files: files}, err
}

// npmLicences gives the terms of each npm package that a bundle took a file from.
func npmLicences(site string, inputs map[string]bool) ([]Licence, error) {
	dirs := map[string]bool{}
	for input := range inputs {
		const mark = "node_modules/"
		at := strings.LastIndex(input, mark)
		if at < 0 {
			continue
		}
		parts := strings.SplitN(input[at+len(mark):], "/", 3)
		pkg := parts[0]
		if strings.HasPrefix(pkg, "@") && len(parts) > 1 {
			pkg += "/" + parts[1]
		}
		dirs[input[:at+len(mark)]+pkg] = true
	}
	var all []Licence
	for dir := range dirs {
		full := filepath.Join(site, filepath.FromSlash(dir))
		data, err := os.ReadFile(filepath.Join(full, "package.json"))
		if err != nil {
			return nil, err
		}
		var p struct{ Name, Version string }
		if err := json.Unmarshal(data, &p); err != nil {
			return nil, fmt.Errorf("%s/package.json: %w", dir, err)
		}
		files, err := licencesIn(full)
		if err != nil {
			return nil, err
		}
		all = append(all, Licence{name: p.Name + " " + p.Version, why: "scripts", files: files})
	}
	slices.SortFunc(all, func(a, b Licence) int { return strings.Compare(a.name, b.name) })
	return all, nil
}

// Text formats licences as one plain text file.
func Text(all []Licence) []byte {
	var b bytes.Buffer
	b.WriteString("The software included in kaen-log, and its licences.\n\n")
	for _, l := range all {
		fmt.Fprintf(&b, "  %s: %s\n", l.name, l.why)
	}
	rule := strings.Repeat("=", 78)
	for _, l := range all {
		for _, f := range l.files {
			fmt.Fprintf(&b, "\n%s\n%s: %s\n%s\n\n%s\n", rule, l.name, f.name, rule, f.text)
		}
	}
	return b.Bytes()
}
