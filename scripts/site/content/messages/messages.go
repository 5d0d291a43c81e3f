// Package messages reads the message catalogues, site/content/LANG/messages/*.json.
//
// Each file is a flat object of strings, for one part of the interface. A placeholder is {name}, or
// {name,id} for a number that identifies something and so has no thousands separators.
package messages

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

var placeholder = regexp.MustCompile(`\{([a-z][A-Za-z0-9]*)(,id)?\}`)

// Catalogue is the messages of one language.
type Catalogue struct {
	Fields map[string]*source.Node // by key
	dir    string
	errs   *source.Errors
}

// Load reads the catalogue of each language, and checks that all have the same keys and the same
// placeholders for each key. The catalogues report their later problems to errs as well.
func Load(repo fs.FS, langs []string, errs *source.Errors) map[string]Catalogue {
	all := map[string]Catalogue{}
	for _, lang := range langs {
		c := Catalogue{map[string]*source.Node{}, "site/content/" + lang + "/messages", errs}
		if !c.read(repo) {
			return nil
		}
		for _, other := range all {
			c.compare(other)
			other.compare(c)
		}
		all[lang] = c
	}
	return all
}

// read merges the folder's files, and reports whether it has some and all could be read.
func (c Catalogue) read(repo fs.FS) bool {
	files, _ := fs.Glob(repo, c.dir+"/*.json") // fails only for a malformed pattern
	if len(files) == 0 {
		c.errs.Add(source.Start(c.dir), "no message files")
	}
	for _, file := range files {
		object := source.ReadObject(repo, file, c.errs)
		if object.Fields == nil {
			return false
		}
		object.CheckFields(nil, object.Keys, nil, c.errs)
		for key, message := range object.Fields {
			if other := c.Fields[key]; other != nil {
				c.errs.Add(message.Pos, "message %q is already defined at %s", key, other.Pos)
			}
			c.Fields[key] = message
		}
	}
	return len(files) > 0
}

func (c Catalogue) compare(other Catalogue) {
	for key, theirs := range other.Fields {
		ours := c.Fields[key]
		if ours == nil {
			c.errs.Add(source.Start(c.dir), "missing message %q; %s has it", key, theirs.Pos)
			continue
		}
		names := placeholders(ours.Text)
		for _, name := range placeholders(theirs.Text) {
			if !slices.Contains(names, name) {
				c.errs.Add(ours.Pos, "%q lacks the placeholder {%s}; %s has it", key, name, theirs.Pos)
			}
		}
	}
}

func placeholders(text string) (names []string) {
	for _, m := range placeholder.FindAllStringSubmatch(text, -1) {
		names = append(names, m[1])
	}
	return names
}

// Require returns a message with its placeholders unfilled. It reports a message that is missing,
// is not plain text, or has a placeholder other than the allowed ones.
func (c Catalogue) Require(key string, allowed ...string) string {
	m := c.Fields[key]
	if m == nil {
		c.errs.Add(source.Start(c.dir), "missing message %q", key)
		return ""
	}
	for _, name := range placeholders(m.Text) {
		if !slices.Contains(allowed, name) {
			c.errs.Add(m.Pos, "unknown placeholder {%s}; %q may use %v", name, key, allowed)
		}
	}
	source.CheckPlain(m.Pos, placeholder.ReplaceAllString(m.Text, ""), c.errs)
	return m.Text
}

// Format returns a message with its placeholders filled from pairs of a name and a value.
func (c Catalogue) Format(key string, pairs ...any) string {
	values := map[string]any{}
	for i := 0; i+1 < len(pairs); i += 2 {
		values[fmt.Sprint(pairs[i])] = pairs[i+1]
	}
	text := c.Require(key, slices.Sorted(maps.Keys(values))...)
	return Expand(text, func(name string, id bool) string { return FormatValue(values[name], id) })
}

// Expand replaces each placeholder in text with the result of value.
func Expand(text string, value func(name string, id bool) string) string {
	return placeholder.ReplaceAllStringFunc(text, func(m string) string {
		name, id := strings.CutSuffix(m[1:len(m)-1], ",id")
		return value(name, id)
	})
}

// FormatValue formats a value for a sentence. Integers get thousands separators unless id is set.
func FormatValue(v any, id bool) string {
	text := fmt.Sprint(v)
	switch v.(type) {
	case int, int64:
		for i := len(text) - 3; !id && i > 0 && text[i-1] != '-'; i -= 3 {
			text = text[:i] + "," + text[i:]
		}
	}
	return text
}

// Get returns a message as it is written, or "" if there is none.
func (c Catalogue) Get(key string) string {
	if m := c.Fields[key]; m != nil {
		return m.Text
	}
	return ""
}
