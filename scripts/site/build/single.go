package build

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

const singleName = "kaen-log.html"

// packed is what the one file unpacks: see Pack in site/pages/single/single.js.
type packed struct {
	Pages map[string]string `json:"pages"`
	CSS   string            `json:"css"`
}

// single makes the one file that has all pages in it.
func (b *builder) single() (download, error) {
	made := download{name: singleName, holds: output.Files{}}
	rendered, err := b.render(page.Single, singleName) // the name for error messages
	if err != nil {
		return made, err
	}
	made.holds[licences.FileName] = b.out[licences.FileName]
	for name, data := range rendered {
		if path.Ext(name) == ".html" && name != page.ShellName {
			made.holds[name] = b.must(withinOneFile(name, data, rendered))
		}
	}
	style := singleStyle(
		slices.Concat(b.out[b.assets.CSS], b.out[b.assets.ToolsCSS], b.out[b.assets.HomeCSS]))
	script := b.classic("pages/single/single.js", nil)
	all := packed{Pages: map[string]string{}, CSS: string(style)}
	for name, data := range made.holds {
		all.Pages[name] = string(data)
	}
	made.holds["assets/page.css"], made.holds["assets/page.js"] = style, script
	made.holds["assets/klog."+output.Hash(b.auditWasm.raw)+".wasm"] = b.auditWasm.raw

	// The script replaces the text of the shell's style element, so the policy allows both texts.
	_, rest, _ := bytes.Cut(rendered[page.ShellName], []byte("<style>"))
	shellStyle, _, _ := bytes.Cut(rest, []byte("</style>"))

	encode := base64.StdEncoding.EncodeToString
	made.data, err = fill(rendered[page.ShellName], []mark{
		{page.ShellHashes, hashSource(script)},
		{page.ShellStyles, hashSource(shellStyle) + " " + hashSource(style)},
		{page.ShellIcon, encode(rendered[favicon])},
		{page.ShellScript, string(script)},
		{page.ShellPages, encode(b.pack(b.must(indented(all)), b.effort()))},
		{page.ShellEngine, b.auditWasm.text()},
	})
	if err != nil {
		return made, err
	}
	return made, made.check(b.tools.Root, b.tools.GOROOT)
}

// check refuses a file that tells where it was built.
func (d download) check(secrets ...string) error {
	if err := d.holds.CheckNoPaths(secrets...); err != nil {
		return err
	}
	return output.Files{d.name: d.data}.CheckNoPaths(secrets...)
}

type mark struct{ name, text string }

// fill puts texts in the places of marks, each of which stands there once.
//
// Errors: a mark is missing, or a text would end the element that it is put into.
func fill(shell []byte, marks []mark) ([]byte, error) {
	for _, m := range marks {
		if n := bytes.Count(shell, []byte(m.name)); n != 1 {
			return nil, fmt.Errorf("site/pages/templates/%s has %s %d times, want once",
				page.ShellName, m.name, n)
		}
		// What HTML reads inside of a script: its end, and the beginning of a comment.
		lower := strings.ToLower(m.text)
		for _, bad := range []string{"</script", "<script", "<!--"} {
			if strings.Contains(lower, bad) {
				return nil, fmt.Errorf("the replacement for %s must not contain %q", m.name, bad)
			}
		}
		shell = bytes.Replace(shell, []byte(m.name), []byte(m.text), 1)
	}
	return shell, nil
}

// hashSource returns the CSP source that allows an inline script or style.
func hashSource(text []byte) string {
	sum := sha256.Sum256(text)
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// singleStyle is a style sheet as the one file has it: its addresses name pages, so a browser finds
// no target in them, and the file's script marks the place with a class.
func singleStyle(css []byte) []byte {
	return bytes.ReplaceAll(css, []byte(":target"), []byte(".target"))
}

// anchor is a link to a page, or to a place on one.
var anchor = regexp.MustCompile(`(<a\b[^>]*?\shref=")([^"]*)(")`)

// withinOneFile has the links of a page name pages in the one file: "#/en/03-produce.html#acks".
//
// Errors: a link to what is not in there.
func withinOneFile(name string, html []byte, pages output.Files) ([]byte, error) {
	var fault error
	made := anchor.ReplaceAllFunc(html, func(link []byte) []byte {
		m := anchor.FindSubmatch(link)
		target := string(m[2])
		if strings.HasPrefix(target, "https://") || strings.HasPrefix(target, "data:") {
			return link
		}
		file, id, hasID := strings.Cut(target, "#")
		to := name
		if file != "" {
			to = path.Join(path.Dir(name), file)
		}
		if pages[to] == nil && to != licences.FileName {
			fault = fmt.Errorf("%s: link %q points to %s, which is not in the single file",
				name, target, to)
		}
		to = "#/" + to
		if hasID {
			to += "#" + id
		}
		return []byte(string(m[1]) + to + string(m[3]))
	})
	return made, fault
}
