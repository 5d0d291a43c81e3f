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
	commandFile   = "klog-cli.mjs"
	readmeFile    = "README.md"
)

// packageFiles adds what makes embed/ an npm package: its command, types, manifests, licences and
// a README.
func (b *builder) packageFiles() error {
	read := func(name string) []byte {
		return b.must(os.ReadFile(filepath.Join(b.site, filepath.FromSlash(name))))
	}
	for _, source := range []string{"embed/" + engineTypes, "embed/" + elementTypes, "../LICENSE"} {
		b.addEmbed(path.Base(source), read(source))
	}
	b.addEmbed(commandFile, b.must(b.bundler.Command("cli/main.js", b.defines)))
	b.addEmbed(licences.FileName, b.lessonTerms)

	manifest, err := npm.ElementsManifest(b.site, elementModule)
	b.record(err)
	b.addEmbed(elementsFile, b.must(indented(manifest)))

	integrity := struct {
		Version string            `json:"version"`
		Files   map[string]string `json:"files"`
	}{b.npm.Version, map[string]string{}}
	for _, name := range b.packed() {
		if ext := filepath.Ext(name); ext == ".js" || ext == ".mjs" || ext == ".wasm" {
			integrity.Files[name] = integrityOf(b.out[embedDir+name])
		}
	}
	b.addEmbed(integrityFile, b.must(indented(integrity)))

	readme, err := b.assets.Embed.Fill(string(read("embed/"+readmeFile)), b.assets.Site)
	if err != nil {
		return fmt.Errorf("site/embed/%s: %w", readmeFile, err)
	}
	b.addEmbed(readmeFile, []byte(readme))

	p := b.npm
	p.Files, p.Exports = b.packed(), maps.Clone(p.Exports)
	p.Exports["./wasm"] = fmt.Appendf(nil, "%q", "./"+b.rawWasmName())
	b.addEmbed(npm.PackageFile, b.must(indented(p)))
	return b.err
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

// indented writes JSON for a reader, with a line end.
func indented(v any) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	err := enc.Encode(v)
	return b.Bytes(), err
}
