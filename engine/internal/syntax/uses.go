package syntax

import (
	"slices"
	"strings"
)

// selectors are the options that only say who acts, or where.
var selectors = []string{fromOption.name, onOption.name, topicOption.name, "--partition"}

// IsOrdinary reports whether the command has no options but those that say who acts, or where.
func (c *Command) IsOrdinary() bool {
	return !slices.ContainsFunc(c.Values, func(v Value) bool {
		return strings.HasPrefix(v.name, "--") && !slices.Contains(selectors, v.name)
	})
}

// Uses returns ordinary uses of the commands that have any: with usual values for their arguments,
// and by each actor or on each topic that has a name. A send takes each of the records. Some of the
// lines may not parse, or not run.
func (n Names) Uses(records []string) (all []string) {
	for i := range specs {
		s := &specs[i]
		if s.isDeliberate {
			continue
		}
		lines := []string{s.name}
		if s.records {
			lines = followedBy(lines, records)
		}
		for j := range s.args {
			values := append(n.usual(&s.args[j]), s.wordsFor(j)...)
			if longer := followedBy(lines, values); s.args[j].optional {
				lines = append(lines, longer...)
			} else {
				lines = longer
			}
		}
		if s.args == nil && s.settings != nil {
			var settings []string
			for j := range s.settings {
				if p := &s.settings[j]; p.name != "mode" { // that would be another exercise
					settings = append(settings, n.choices(p, p.name+"=")...)
				}
			}
			lines = followedBy(lines, settings)
		}
		all = append(all, lines...)
		for j := range s.options {
			if p := &s.options[j]; slices.Contains(selectors, p.name) {
				all = append(all, followedBy(lines, n.choices(p, ""), p.name)...)
			}
		}
	}
	return all
}

// usual returns the values that someone would try for an argument, without thinking about it.
func (n Names) usual(p *param) []string {
	switch p.kind {
	case kindInt, kindSize:
		return []string{"0", "1"}
	case kindDuration:
		return []string{"1s", "1m", "1h", "30d"}
	case kindRate:
		return []string{"0", "1/s"}
	case kindKey:
		return append(n("key"), "other")
	case kindName:
		return append(n.choices(p, ""), "other")
	}
	return n.choices(p, "")
}

// followedBy returns each line with each value after it, and between them an option's name if any.
func followedBy(lines, values []string, option ...string) (all []string) {
	for _, line := range lines {
		for _, value := range values {
			all = append(all, strings.Join(slices.Concat([]string{line}, option, []string{value}), " "))
		}
	}
	return all
}
