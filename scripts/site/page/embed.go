package page

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// embedFiles lists the element's files for ":::element files", which an author copies to a site,
// and ":::element others". Each has a message "page.embed.FILE".
var embedFiles = map[string][]string{
	"files": {"klog-demo.js", "klog-views.js", "klog-cluster.js", "klog.lzma.wasm",
		"klog-worker.js", "klog-packed.js", "klog-quote.js", "klog-demos.lzma.wasm",
		"klog-demos-packed.js"},
	"others": append([]string{"klog-demo.all.js"}, folderModules...),
}

// folderModules are the ES modules that a page can load from a folder with the "files".
var folderModules = []string{"klog-demo.mjs", "klog.mjs"}

// Embed describes the element's built files, for ":::element files" and {{embed:…}} values.
type Embed struct {
	Version string // of the npm package
	Dir     string // from the site root, with a final slash
	Files   []EmbedFile
}

// EmbedFile is one built file. Pages refer to it without the hash in its name.
type EmbedFile struct {
	Name      string // in Dir: "klog.0a1b2c3d4e.wasm"
	Integrity string // "sha384-…"
	Gzip      int64  // bytes
}

var (
	hashSuffix = regexp.MustCompile(`\.[0-9a-f]+$`)
	embedValue = regexp.MustCompile(`\{\{embed:(.*?)\}\}`)
)

// file returns a file by its name without the hash. When pages are only being checked or previewed
// there are no built files, and it returns one of unknown size and integrity.
func (e Embed) file(name string) (EmbedFile, error) {
	known := slices.Concat(embedFiles["files"], embedFiles["others"])
	if !slices.Contains(known, name) {
		return EmbedFile{}, fmt.Errorf("unknown file %q: use %s", name, strings.Join(known, ", "))
	}
	if len(e.Files) == 0 {
		return EmbedFile{Name: name, Integrity: "sha384-…"}, nil
	}
	for _, f := range e.Files {
		ext := path.Ext(f.Name)
		if hashSuffix.ReplaceAllString(strings.TrimSuffix(f.Name, ext), "")+ext == name {
			return f, nil
		}
	}
	return EmbedFile{}, fmt.Errorf("the build did not produce %s", name)
}

// Folder returns the built names of all files that a browser can load from an author's folder.
func (e Embed) Folder() ([]string, error) {
	var names []string
	for _, name := range slices.Concat(embedFiles["files"], folderModules) {
		f, err := e.file(name)
		if err != nil {
			return nil, err
		}
		names = append(names, f.Name)
	}
	return names, nil
}

// Fill replaces each {{embed:…}} in text, and returns the first error. The site's URL may be empty.
func (e Embed) Fill(text, site string) (filled string, first error) {
	filled = embedValue.ReplaceAllStringFunc(text, func(m string) string {
		value, err := e.value(embedValue.FindStringSubmatch(m)[1], site)
		first = cmp.Or(first, err)
		return value
	})
	return filled, first
}

// value returns the text of {{embed:query}}.
func (e Embed) value(query, site string) (string, error) {
	switch words := strings.Fields(query); {
	case query == "version":
		return e.Version, nil
	case query == "site":
		return cmp.Or(site, "https://example.org/kaen-log/"), nil
	case len(words) == 2 && words[0] == "name":
		f, err := e.file(words[1])
		return f.Name, err
	case len(words) == 2 && words[0] == "integrity":
		f, err := e.file(words[1])
		return f.Integrity, err
	case len(words) > 1 && words[0] == "size":
		var size int64
		for _, name := range words[1:] {
			f, err := e.file(name)
			if err != nil {
				return "", err
			}
			size += f.Gzip
		}
		return formatSize(size), nil
	}
	return "", fmt.Errorf("want {{embed:version}}, {{embed:site}}, {{embed:size FILE …}}, "+
		"{{embed:name FILE}} or {{embed:integrity FILE}}, found %q", query)
}

func formatSize(bytes int64) string {
	if bytes == 0 { // the file is not built yet
		return "… kB"
	}
	if bytes < 1_000_000 {
		return fmt.Sprintf("%.0f kB", float64(bytes)/1e3)
	}
	return fmt.Sprintf("%.1f MB", float64(bytes)/1e6)
}
