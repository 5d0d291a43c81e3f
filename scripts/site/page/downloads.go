package page

import (
	"html/template"
	"slices"

	"kaenlog/scripts/site/content/markdown"
)

const downloadsPage = "downloads"

// Download is a file that a build offers.
type Download struct {
	Kind       DownloadKind
	ID         string // its description is the message "page.download.ID"
	Path, Name string // Path is from the site root
	Size       int64  // 0 if the file is not built yet
}

// DownloadKind is the argument of the ":::downloads" that lists a file.
type DownloadKind string

// The kinds.
const (
	Binary        DownloadKind = "binaries"
	Checksums     DownloadKind = "checksums"
	SourceCode    DownloadKind = "source"
	NPMPackage    DownloadKind = "npm"
	OfflineCourse DownloadKind = "course"
)

var downloadKinds = []DownloadKind{Binary, Checksums, SourceCode, NPMPackage, OfflineCourse}

// ReadableSize returns the size with its unit.
func (d Download) ReadableSize() string { return formatSize(d.Size) }

func (c *course) downloadsOf(kind DownloadKind) []Download {
	return slices.DeleteFunc(slices.Clone(c.assets.Downloads),
		func(d Download) bool { return d.Kind != kind })
}

// downloadList renders ":::downloads KIND … :::": this build's files of that kind, and then the
// directive's text on how to use them. If the build has none, it says so in place of both.
func (l *layout) downloadList(n *markdown.Directive) template.HTML {
	kind := DownloadKind(n.Arg)
	if !slices.Contains(downloadKinds, kind) {
		l.errorf(n, "unknown kind of download %q: use one of %v", n.Arg, downloadKinds)
		return ""
	}
	return l.execute("downloads", fields{"Root": l.Root, "Kind": kind, "Files": l.downloadsOf(kind),
		"Usage": l.html(markdown.Children(n)...)})
}
