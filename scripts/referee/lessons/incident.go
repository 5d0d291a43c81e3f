package lessons

import (
	"io/fs"
	"slices"
	"strings"

	"kaenlog/scripts/site/incident"
)

// Script is a script with the name of its recording.
type Script struct{ Name, Text string }

// IncidentScripts returns the two scripts that a cluster plays for an incident. They have no
// comments or blank lines, so that a change to those needs no new recording.
func IncidentScripts(in *incident.Incident) ([]Script, error) {
	symptom, fixed, err := in.KafkaScripts()
	if err != nil {
		return nil, err
	}
	return []Script{
		{Name: "on-call-" + in.Name + "-symptom", Text: onlyCommands(symptom)},
		{Name: "on-call-" + in.Name + "-fix", Text: onlyCommands(fixed)},
	}, nil
}

// ConfirmedIncident is like Confirmed. It returns nil unless Kafka has confirmed both the symptom
// of an incident and its fix.
func ConfirmedIncident(repo fs.FS, in *incident.Incident) (*Confirmation, error) {
	scripts, err := IncidentScripts(in)
	if err != nil {
		return nil, err
	}
	var confirmation *Confirmation
	newer := Same
	for _, s := range scripts {
		confirmation, err = Confirmed(repo, s.Name, s.Text)
		if confirmation == nil {
			return nil, err
		}
		newer = newer.And(confirmation.Newer)
	}
	confirmation.Newer = newer
	return confirmation, nil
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
