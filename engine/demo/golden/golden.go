// Package golden has the golden output of the demos, byte for byte: NAME.txt in Thai, and
// en/NAME.txt in English. Tests and the site builder read it. The programs that print the demos
// must not import it, so that nothing that they print can come from here.
package golden

import (
	"embed"
	"io/fs"
	"strings"
)

//go:embed *.txt en/*.txt
var files embed.FS

// Names returns the names of the golden files in sorted order, without ".txt".
func Names() []string {
	names, _ := fs.Glob(files, "*.txt") // it fails only for a malformed pattern
	for i, name := range names {
		names[i] = strings.TrimSuffix(name, ".txt")
	}
	return names
}

// Text returns the Thai golden file with this name, or "" if there is none.
func Text(name string) string {
	text, _ := files.ReadFile(name + ".txt")
	return string(text)
}

// English returns the English counterpart of Text.
func English(name string) string { return Text("en/" + name) }
