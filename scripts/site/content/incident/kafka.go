package incident

import (
	"fmt"
	"slices"
	"strings"
)

// KafkaPlan says what the cluster suite plays. The verdict on a reader's fix never uses it.
// Choices are named as CHANGE=CHOICE.
type KafkaPlan struct {
	Evidence []string // expect lines for what the debrief says about the unchanged run
	Fixes    []string // every choice that solves the incident alone
	Tempting string   // the wrong choice that a reader is most likely to try
}

// Trial is a script that ends with the incident's goals.
type Trial struct {
	Choice string // "" for the unchanged run
	Script string
	Solves bool
}

// Trials returns the runs that a real cluster must confirm, the unchanged one first.
func (in *Incident) Trials() ([]Trial, error) {
	evidence := strings.Join(in.Kafka.Evidence, "\n") + "\n"
	trials := []Trial{{Script: in.Script + evidence + in.GoalText("en")}}
	choices := in.choicesByName()
	for _, name := range slices.Concat(in.Kafka.Fixes, strings.Fields(in.Kafka.Tempting)) {
		choice, ok := choices[name]
		if !ok {
			return nil, fmt.Errorf("kafka: %q is not a choice", name)
		}
		script, err := in.scriptWith(choice)
		if err != nil {
			return nil, err
		}
		trials = append(trials, Trial{name, script + in.GoalText("en"), name != in.Kafka.Tempting})
	}
	return trials, nil
}

// choicesByName returns the choices that change something.
func (in *Incident) choicesByName() map[string]Choice {
	choices := map[string]Choice{}
	for i, change := range in.Changes {
		for j, c := range change.Choices {
			if !c.IsCurrent() {
				choices[in.choiceName(i, j)] = c
			}
		}
	}
	return choices
}

// Labels lists some choices in the words that the reader sees.
func (in *Incident) Labels(lang string, names ...string) string {
	var labels []string
	for i, change := range in.Changes {
		for j, c := range change.Choices {
			if slices.Contains(names, in.choiceName(i, j)) {
				labels = append(labels, "“"+change.Label.In(lang)+" → "+c.Label.In(lang)+"”")
			}
		}
	}
	return strings.Join(labels, ", ")
}
