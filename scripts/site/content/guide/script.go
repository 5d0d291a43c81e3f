package guide

import (
	"encoding/json"
	"slices"
	"strings"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// line is a line of a script, and where it was written.
type line struct {
	source.Pos
	text string
}

// name returns the line's command, or "" for a comment or a blank line.
func (l line) name() string {
	words := strings.Fields(l.text)
	if len(words) == 0 || strings.HasPrefix(words[0], "#") {
		return ""
	}
	return words[0]
}

// isPassive reports whether the line only observes or comments.
func (l line) isPassive() bool {
	return slices.Contains([]string{"", "expect", "show", "describe", "logs"}, l.name())
}

func (l line) equals(other line) bool {
	return strings.TrimSpace(l.text) == strings.TrimSpace(other.text)
}

type script []line

func jsonLines(n *source.Node, field string) (s script) {
	if list := n.Fields[field]; list != nil {
		for _, item := range list.Items {
			s = append(s, line{item.Pos, item.Text})
		}
	}
	return s
}

func fileLines(file, text string) (s script) {
	for text := range strings.Lines(text) {
		s = append(s, line{source.Pos{File: file, Line: len(s) + 1}, strings.TrimSuffix(text, "\n")})
	}
	return s
}

func (s script) text() string {
	var b strings.Builder
	for _, l := range s {
		b.WriteString(l.text + "\n")
	}
	return b.String()
}

// without returns the lines whose command is none of names.
func (s script) without(names ...string) script {
	return slices.DeleteFunc(slices.Clone(s), func(l line) bool {
		return slices.Contains(names, l.name())
	})
}

// checkExpects reports the items that do not end in an expect command. Commands before it, on
// lines of their own, find out what it needs.
func (s script) checkExpects(errs *source.Errors) {
	for _, l := range s {
		if last := (line{text: l.text[strings.LastIndex(l.text, "\n")+1:]}); last.name() != "expect" {
			errs.Add(l.Pos, "want an expect command, found %q", l.text)
		}
	}
}

// result is the part of a run's JSON that a guide needs.
type result struct {
	Steps []struct{ Command string }
	Story struct {
		Setup []change
		Steps [][]Event // of each command
	}
}

// changes returns those of the setup and of the first commands.
func (r result) changes(commands int) []change {
	changes := slices.Clone(r.Story.Setup)
	for _, e := range slices.Concat(r.Story.Steps[:commands]...) {
		changes = append(changes, e.Changes...)
	}
	return changes
}

// canOpen reports whether the cluster view can show what a step's "open" names.
func (r result) canOpen(id string) bool {
	if id == "" || id == "overview" {
		return true
	}
	return slices.ContainsFunc(r.changes(len(r.Story.Steps)), func(c change) bool {
		return c.Table == "partitions" && c.ID == id
	})
}

// run runs the script, and reports its errors.
func (s script) run(o scenario.Options, what string, errs *source.Errors) *scenario.Session {
	session := scenario.Play([]byte(s.text()), o)
	for _, err := range session.Errors() {
		errs.Add(s[min(err.Line, len(s))-1].Pos, "%s: %s", what, err.Message)
	}
	return session
}

// play is run with the story.
func (s script) play(isThai bool, errs *source.Errors) (r result, ok bool) {
	const what = "the script fails"
	session := s.run(scenario.Options{JSON: true, Story: true, Thai: isThai}, what, errs)
	if err := json.Unmarshal(session.JSON(), &r); err != nil {
		errs.Add(s[0].Pos, "%s: %v", what, err)
	}
	return r, session.Exit() == 0
}
