package build

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"strings"

	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/npm"
)

const (
	engineTypes   = moduleTypes
	elementTypes  = "element.d.mts"
	elementsFile  = "custom-elements.json"
	integrityFile = "integrity.json"
	readmeFile    = "README.md"
)

// packageFiles puts in what makes a package of embed/: types, the description of the element for
// tools, the terms, what npm and a reader want to know, and what each script's bytes are.
func (b *builder) packageFiles() error {
	e := &embedder{builder: b}
	for _, source := range []string{"embed/" + engineTypes, "embed/" + elementTypes, "../LICENSE"} {
		data, err := os.ReadFile(filepath.Join(b.site, filepath.FromSlash(source)))
		if err != nil {
			return err
		}
		if err := e.add(path.Base(source), data); err != nil {
			return err
		}
	}
	if err := e.add(licences.FileName, b.lessonTerms); err != nil {
		return err
	}
	for _, step := range []func() error{e.manifest, e.integrity, e.readme, e.packageJSON} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (e *embedder) manifest() error {
	manifest, err := npm.ElementsManifest(e.site, elementModule)
	if err != nil {
		return err
	}
	data, err := indented(manifest)
	if err != nil {
		return err
	}
	return e.add(elementsFile, data)
}

// integrity lists what a page can hold the scripts' bytes against.
func (e *embedder) integrity() error {
	list := struct {
		Version string            `json:"version"`
		Files   map[string]string `json:"files"`
	}{e.npm.Version, map[string]string{}}
	for _, name := range e.packed() {
		if ext := filepath.Ext(name); ext == ".js" || ext == ".mjs" || ext == ".wasm" {
			list.Files[name] = integrityOf(e.out[embedDir+name])
		}
	}
	data, err := indented(list)
	if err != nil {
		return err
	}
	return e.add(integrityFile, data)
}

// packed lists the files of embed/ that the package has: all but the script of the page for frames,
// which is no part of it.
func (b *builder) packed() []string {
	var names []string
	for _, full := range b.out.Names() {
		name, isEmbedded := strings.CutPrefix(full, embedDir)
		if isEmbedded && full != b.assets.EmbedPage {
			names = append(names, name)
		}
	}
	return names
}

// readme fills in the package's readme.
//
// Errors: a value that there is not.
func (e *embedder) readme() error {
	text, err := os.ReadFile(filepath.Join(e.site, "embed", readmeFile))
	if err != nil {
		return err
	}
	filled, err := e.assets.Embed.Fill(string(text), e.assets.Site)
	if err != nil {
		return fmt.Errorf("site/embed/%s: %w", readmeFile, err)
	}
	return e.add(readmeFile, []byte(filled))
}

func (e *embedder) packageJSON() error {
	p := e.npm
	p.Files, p.Exports = e.packed(), maps.Clone(p.Exports)
	p.Exports["./wasm"] = fmt.Appendf(nil, "%q", "./"+path.Base(e.assets.EngineManifest.Wasm))
	data, err := indented(p)
	if err != nil {
		return err
	}
	return e.add(npm.PackageFile, data)
}

// indented writes JSON for a reader, with a line end.
func indented(v any) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	err := enc.Encode(v)
	return b.Bytes(), err
}
