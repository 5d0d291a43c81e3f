package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// origin is how an entry's text has come about.
type origin int

const (
	literal  origin = iota
	fallback        // the default of a placeholder
	unresolved
)

// maxHops ends a cycle of placeholders.
const maxHops = 8

// Both have a name, a separator and a default. ${X:-1} is 1 in a shell, and -1 in Spring.
var (
	shellPlaceholder  = scan.Pattern(`^\$[{(]?(\w+)(?:(:?-)(.*)\}|:?\?.*\}|[})]?)$`)
	springPlaceholder = scan.Pattern(`^\$\{([\w.-]+)(?:(:)(.*))?\}$`)

	otherPlaceholder = scan.Pattern(`[$<{]|^[@%].*[@%]$|^ENC\(|^\[hidden\]$`)
)

func placeholderIn(e scan.Entry) []string {
	switch {
	case e.IsComputed, len(e.Value) > scan.MaxKeyLength:
		return nil
	case e.Form == scan.Variable || e.Form == scan.Tool:
		return shellPlaceholder().FindStringSubmatch(e.Value)
	case strings.HasPrefix(e.Value, "${file:"), strings.HasPrefix(e.Value, "${env:"):
		return nil // one of Kafka's config providers
	}
	return springPlaceholder().FindStringSubmatch(e.Value)
}

func (r *reading) indexVariables(entries []scan.Entry) {
	r.variables, r.isReferenced = map[string]scan.Entry{}, map[string]bool{}
	for _, e := range entries {
		key, match := squash(e.Key), placeholderIn(e)
		if match != nil {
			r.isReferenced[squash(match[1])] = true
		}
		passesOn := match != nil && squash(match[1]) == key // as in X: ${X:-1}
		old, exists := r.variables[key]
		if e.Form <= scan.Variable && !(exists && (passesOn || r.precedence(e) < r.precedence(old))) {
			r.variables[key] = e
		}
	}
}

// expand resolves a setting's value that is one placeholder, from the other entries.
func (r *reading) expand(e scan.Entry, setting string) (string, origin) {
	e, from := r.follow(e, setting)
	if e.IsComputed || len(e.Value) > scan.MaxKeyLength || otherPlaceholder().MatchString(e.Value) {
		return "", unresolved
	}
	return strings.TrimSpace(e.Value), from
}

// follow returns the entry at the end of a chain of placeholders.
func (r *reading) follow(e scan.Entry, setting string) (scan.Entry, origin) {
	from := literal
	for range maxHops {
		match := placeholderIn(e)
		if match == nil {
			break
		}
		if target, ok := r.variables[squash(match[1])]; ok && target.Value != e.Value {
			e = target
			r.noteRead(e, setting)
		} else if match[2] != "" {
			e.Value, from = match[3], fallback
		}
	}
	return e, from
}
