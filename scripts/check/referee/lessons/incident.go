package lessons

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/incident"
)

// Script is a trial of an incident, with the name of its recording.
type Script struct {
	Name, Text string
	Choice     string // as CHANGE=CHOICE, or "" for the unchanged run
	Solves     bool
}

// IncidentScripts returns the scripts that a cluster plays for an incident. They have no comments
// or blank lines, so that a change to those needs no new recording.
func IncidentScripts(in *incident.Incident) (scripts []Script, _ error) {
	trials, err := in.Trials()
	for _, trial := range trials {
		choice := strings.ReplaceAll(cmp.Or(trial.Choice, "unchanged"), "=", "-")
		scripts = append(scripts, Script{
			Name:   "on-call-" + in.Name + "-" + choice,
			Text:   onlyCommands(trial.Script),
			Choice: trial.Choice,
			Solves: trial.Solves,
		})
	}
	return scripts, err
}

// ConfirmedIncident is like Confirmed. It returns nil unless Kafka has reached our verdict in every
// attempt at every trial of an incident.
func ConfirmedIncident(repo fs.FS, in *incident.Incident) (*Confirmation, error) {
	scripts, err := IncidentScripts(in)
	if err != nil {
		return nil, err
	}
	c := &Confirmation{PlayedBy: byCluster, Newer: Same}
	for i, s := range scripts {
		r, steps, err := readRecording(repo, s.Name, s.Text)
		if r == nil {
			return nil, err
		}
		goals := steps[len(steps)-len(in.Goals):]
		for _, attempt := range r.Facts.Attempts() {
			if allHold(goals, attempt) != s.Solves {
				return nil, nil
			}
		}
		if i == 0 { // the unchanged run
			c.Measured = Measured(r.Facts, goals[0].expectations()[0].key)
		}
		newer, err := newerOutcome(repo, s.Name, s.Text)
		if err != nil {
			return nil, err
		}
		c.Version, c.Newer = r.Version, c.Newer.And(newer)
	}
	return c, nil
}

// onlyCommands removes the comments, blank lines and extra spaces of a script.
func onlyCommands(script string) string {
	var commands strings.Builder
	for line := range strings.Lines(script) {
		words := Split(strings.TrimSpace(line), ' ')
		words = slices.DeleteFunc(words, func(word string) bool { return word == "" })
		comment := slices.IndexFunc(words, func(word string) bool { return word[0] == '#' })
		if comment >= 0 {
			words = words[:comment]
		}
		if len(words) > 0 {
			commands.WriteString(strings.Join(words, " ") + "\n")
		}
	}
	return commands.String()
}
