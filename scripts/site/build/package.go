package build

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/npm"
)

const (
	engineTypes   = moduleTypes
	elementTypes  = "element.d.mts"
	elementsFile  = "custom-elements.json"
	integrityFile = "integrity.json"
	commandFile   = "klog-cli.mjs"
	readmeFile    = "README.md"
	licenceFile   = "LICENSE"
)

// packageFiles adds what makes embed/ an npm package: its command, types, manifests, licences and
// a README.
func (b *builder) packageFiles() error {
	read := func(name string) []byte {
		return b.must(os.ReadFile(filepath.Join(b.site, filepath.FromSlash(name))))
	}
	b.addEmbed(engineTypes, read("embed/"+engineTypes))
	b.addEmbed(elementTypes, read("embed/"+elementTypes))
	b.addEmbed(licenceFile, read("../"+licenceFile))
	b.addEmbed(licences.FileName, b.lessonTerms)
	b.addEmbed(commandFile, b.command())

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
	p.Files = b.packed()
	b.addEmbed(npm.PackageFile, b.must(indented(p)))
	return b.err
}

// command bundles the package's command, with the names of the files that its `copy` writes.
func (b *builder) command() []byte {
	copied := defines{"__KLOG_COPIED__": b.copiedNames()}
	return b.must(b.bundler.Command("cli/main.js", b.with(copied)))
}

// copiedNames lists the files of embed/ that an author publishes.
func (b *builder) copiedNames() []string {
	folder, err := b.assets.Embed.Folder()
	b.record(err)
	return append(folder, licenceFile, licences.FileName)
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
