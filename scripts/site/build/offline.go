package build

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"strings"

	"kaenlog/scripts/site/content/messages"
	"kaenlog/scripts/site/content/source"
	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// The service worker keeps its name, as browsers look for the next one under it. killSwitch is
// served in its place by who wants to be rid of it.
const (
	serviceWorker = "sw.js"
	killSwitch    = "sw-off.js"
)

// killSwitchMark lets a page tell killSwitch from the worker of another site.
const killSwitchMark = "const __SAVING_OFF__ = true;\n"

// course is what the service worker saves: the first line of sw.js, as JSON. Its types are in
// site/pages/sw/scope.d.ts.
type course struct {
	Build string  `json:"build"`
	Bytes int64   `json:"bytes"`
	Files [][]any `json:"files"` // path, size, SHA-256, and a part and a stamp if it has them
}

// isSaved tells whether a file of dist belongs to the course that a reader can save: all that
// pages lead to. The rest is for hosts and for the service worker itself, or is fetched to be
// kept elsewhere.
func isSaved(name string) bool {
	switch name {
	case serviceWorker, killSwitch, output.ManifestName:
		return false
	}
	for part := range strings.SplitSeq(name, "/") {
		if strings.HasPrefix(part, "_") || strings.HasPrefix(part, ".") {
			return false // hosts take such files for their own settings
		}
	}
	if strings.HasPrefix(name, "assets/klog"+packedInfix) {
		return false // the audit's module contains the chapters' engine, and stands in for it
	}
	isApart := strings.HasPrefix(name, downloadsDir) || strings.HasPrefix(name, embedDir) ||
		strings.HasPrefix(name, runsDir)
	return !isApart && name != "CNAME" && name != page.EmbedName
}

// partOf returns the optional part of the course that a file belongs to: a language, the manual,
// or the module of one page. It is "" for a file that every saved course has.
func partOf(name string) string {
	isRootPage := path.Dir(name) == "." && path.Ext(name) == ".html" && name != page.MissingName
	switch {
	case isOfManual(name):
		return "manual"
	case strings.HasPrefix(name, "en/") || strings.Contains(name, ".en."):
		return "en"
	case isRootPage || strings.Contains(name, ".th."):
		return "th"
	case strings.HasPrefix(name, "assets/inspector"+packedInfix):
		return "inspector"
	case strings.HasPrefix(name, "assets/http"+packedInfix):
		return "http"
	}
	return ""
}

// courseLanguages are the parts of which a reader's first save has one.
var courseLanguages = []string{"th", "en"}

// courseBytes is the size of what a reader of one language saves at first.
func courseBytes(o output.Files, lang string) int64 {
	var sum int64
	for name, data := range o {
		if part := partOf(name); isSaved(name) && (part == "" || part == lang) {
			sum += int64(len(data))
		}
	}
	return sum
}

// sayCourseSize writes into each page how large the course is in its language.
func sayCourseSize(o output.Files) {
	// The pages get their stamps only once they say the size, but the stamps count towards it.
	stamped := maps.Clone(o)
	stampPages(stamped)
	for _, lang := range courseLanguages {
		said := []byte(page.SayCourseSize(megabytes(courseBytes(stamped, lang))))
		for name, data := range o {
			if path.Ext(name) == ".html" && partOf(name) == lang {
				o[name] = bytes.Replace(data, []byte(page.NoCourseSize), said, 1)
			}
		}
	}
}

// megabytes writes a number of bytes as millions, with one digit behind the point.
func megabytes(n int64) string { return fmt.Sprintf("%.1f", float64(n)/1e6) }

// addServiceWorker puts in the service worker of all files that are there so far: its code behind
// a line that lists them. Whatever changes in the course or in the code changes its bytes, by
// which browsers know a new build.
func addServiceWorker(o output.Files, code []byte) error {
	stamps := stampPages(o)
	var list course
	for _, name := range o.Names() {
		if !isSaved(name) {
			continue
		}
		file := []any{name, len(o[name]), output.SHA256(o[name])}
		if part := partOf(name); stamps[name] != "" {
			file = append(file, part, stamps[name])
		} else if part != "" {
			file = append(file, part)
		}
		list.Files, list.Bytes = append(list.Files, file), list.Bytes+int64(len(o[name]))
	}
	files, err := json.Marshal(list)
	if err != nil {
		return err
	}
	list.Build = output.Hash(append(files, code...))
	line, err := json.Marshal(list)
	if err != nil {
		return err
	}
	return o.Add(serviceWorker, []byte("const __COURSE__ = "+string(line)+";\n"+string(code)))
}

// offline makes the site one that can be saved and installed. It comes last, as it lists all
// other files.
func (b *builder) offline() error {
	sayCourseSize(b.out)
	bundles := &bundle.Bundler{Site: b.site, Inputs: b.inputs}
	code, err := bundles.ClassicWith("pages/sw/worker.js",
		defines{"__KLOG_MESSAGES__": b.unsavedMessages()})
	if err != nil {
		return err
	}
	if err := addServiceWorker(b.out, code); err != nil {
		return err
	}
	off, err := bundles.Classic("pages/sw/off.js")
	if err != nil {
		return err
	}
	return b.out.Add(killSwitch, append([]byte(killSwitchMark), off...))
}

// unsavedMessages returns the text of the page that site/pages/sw/unsaved.js writes, by language.
func (b *builder) unsavedMessages() map[string]map[string]string {
	some := map[string]map[string]string{}
	// Rendering the pages has reported any error in the catalogues.
	for lang, all := range messages.Load(os.DirFS(b.tools.Root), courseLanguages, &source.Errors{}) {
		some[lang] = map[string]string{}
		for key, message := range all.Fields {
			if strings.HasPrefix(key, "page.unsaved.") {
				some[lang][key] = message.Text
			}
		}
	}
	return some
}
