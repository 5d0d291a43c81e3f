package incident

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
)

// Choice edits the named lines of a script. A word such as @till in a line's comment names it. Each
// line of Set and Run begins with such a name. The zero Choice leaves the script as it is.
type Choice struct {
	Set string // settings and options to put into the named lines; !NAME keeps a setting out
	Run string // commands to take the place of the named lines
}

// edit is one line of Choice.Set or Choice.Run.
type edit struct{ name, text string }

func parseEdits(text string) (edits []edit, _ error) {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line == "" {
			continue
		}
		name := strings.Fields(line)[0]
		if !isName(name) {
			return nil, fmt.Errorf("%q must begin with the name of a line, such as @till", line)
		}
		edits = append(edits, edit{name, strings.TrimSpace(line[len(name):])})
	}
	return edits, nil
}

func isName(word string) bool { return len(word) > 1 && word[0] == '@' }

func (e edit) appliesTo(line syntax.Line) bool {
	return slices.Contains(strings.Fields(line.Comment()), e.name)
}

// Apply returns the changed script. Lines are replaced first, so a new line that has a name gets
// the settings too. A setting for a name that the replacement has removed has no effect.
//
// Errors: an edit names no line, or has settings for a line without a command.
func (c Choice) Apply(script string) (string, error) {
	replacements, err := parseEdits(c.Run)
	if err != nil {
		return "", err
	}
	settings, err := parseEdits(c.Set)
	if err != nil {
		return "", err
	}
	lines := syntax.Lines(script)
	for _, e := range slices.Concat(replacements, settings) {
		if !slices.ContainsFunc(lines, e.appliesTo) {
			return "", fmt.Errorf("no line is named %s: end one with the comment # %[1]s", e.name)
		}
	}
	var changed strings.Builder
	for _, line := range syntax.Lines(replace(lines, replacements)) {
		excluded := excludedFrom(line, settings)
		if len(excluded) > 0 && line.Command != nil {
			line = syntax.Lines(line.Without(excluded...))[0]
		}
		for _, e := range settings {
			if !e.appliesTo(line) {
				continue
			}
			if line.IsBlank {
				return "", fmt.Errorf("the line %s has no command to take %s", e.name, e.text)
			}
			line = withSettings(line, e.textWithout(excluded))
		}
		changed.WriteString(line.Text + "\n")
	}
	return changed.String(), nil
}

// excludedFrom returns the settings that some edit keeps out of a line, with a word !NAME.
func excludedFrom(line syntax.Line, edits []edit) (names []string) {
	for _, e := range edits {
		for word := range strings.FieldsSeq(e.text) {
			name, isExclusion := strings.CutPrefix(word, "!")
			if isExclusion && e.appliesTo(line) {
				names = append(names, name)
			}
		}
	}
	return names
}

// textWithout returns the edit's text without the words that set or exclude some settings.
func (e edit) textWithout(names []string) string {
	kept := slices.DeleteFunc(strings.Split(e.text, " "), func(word string) bool {
		name, _, _ := strings.Cut(strings.TrimPrefix(word, "!"), "=")
		return slices.Contains(names, name)
	})
	return strings.Join(kept, " ")
}

// replace puts the texts of all edits that name a line in its place.
func replace(lines []syntax.Line, edits []edit) string {
	var script strings.Builder
	for _, line := range lines {
		isReplaced := false
		for _, e := range edits {
			if e.appliesTo(line) {
				isReplaced = true
				script.WriteString(e.text + "\n")
			}
		}
		if !isReplaced {
			script.WriteString(line.Text + "\n")
		}
	}
	return script.String()
}

// withSettings adds settings and options to a line, and removes their earlier values. A line may
// stop parsing until another edit completes it. It then keeps those values, and the last counts.
func withSettings(line syntax.Line, settings string) syntax.Line {
	for word := range strings.FieldsSeq(settings) {
		name, _, isSetting := strings.Cut(word, "=")
		if line.Command != nil && (isSetting || strings.HasPrefix(name, "--")) {
			line = syntax.Lines(line.Without(name))[0]
		}
	}
	comment := line.Comment()
	command := line.Text[:strings.LastIndex(line.Text, comment)]
	command = strings.TrimRight(command, "# \t")
	return syntax.Lines(command + " " + settings + " # " + comment)[0]
}

// replaces reports whether the choice puts something else in the place of a line.
func (c Choice) replaces(line syntax.Line) bool {
	edits, _ := parseEdits(c.Run) // Apply reports the error
	return slices.ContainsFunc(edits, func(e edit) bool { return e.appliesTo(line) })
}

// excludes reports whether the choice has !NAME for a setting that another choice makes.
func (c Choice) excludes(other Choice) bool {
	own, _ := parseEdits(c.Set) // Apply reports the errors
	others, _ := parseEdits(other.Set)
	for _, e := range others {
		for _, name := range excludedFrom(syntax.Lines("# " + e.name)[0], own) {
			if strings.Contains(" "+e.text, " "+name+"=") {
				return true
			}
		}
	}
	return false
}

func (c Choice) isEmpty() bool { return strings.TrimSpace(c.Set+c.Run) == "" }
