package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// The places in which a remedy's syntax is certain.

// plainLine is a line of a settings file that has only one name and its value.
type plainLine struct{ before, value, after string }

func (l plainLine) with(value string) string { return l.before + value + l.after }

var nameAndValue = scan.Pattern(
	`^([ \t]*(?:- +|export )?["']?([%\w.\-\[\]]+)["']? *[=:] *["']?)([\w-]+)(["']?)(?:\s+#.*|\s*)$`)

// plainLineOf returns an entry's line without its comment, or nothing if the line is not plain.
func (r *reading) plainLineOf(e scan.Entry) plainLine {
	if e.Form > scan.Variable || !r.isFileOfType(e.File, ".properties|.env|.yml|.yaml") {
		return plainLine{}
	}
	match := nameAndValue().FindStringSubmatch(r.text.Lines.At(e.Position))
	if match == nil || !strings.HasSuffix(e.Key, match[2]) || match[3] != e.Value {
		return plainLine{}
	}
	return plainLine{match[1], match[3], match[4]}
}

// takesProperties reports whether a new line NAME=VALUE works beside a draft's first line.
func (r *reading) takesProperties(d *draft) bool {
	e := d.first
	isPrefixKnown := d.prefix != "" || sideOf(canonical(e.Key)) != "" || isOfCluster(e.Key)
	isAtTopLevel := e.Key != "" && strings.HasPrefix(r.text.Lines.At(e.Position), e.Key)
	return e.Form == scan.Property && isAtTopLevel && isPrefixKnown && !d.isInVariables &&
		d.library.style == byProperties && r.isFileOfType(e.File, ".properties")
}

// isFileOfType is also true of a text without an extension, such as a paste, if it has no code.
func (r *reading) isFileOfType(file, extensions string) bool {
	extension := languageOf(file)
	return isOneOf(extension, extensions) || extension == "" && !r.hasCode[file]
}
