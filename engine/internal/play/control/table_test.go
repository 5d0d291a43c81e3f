package control

import (
	"slices"
	"strings"
	"testing"
)

func TestRowsHaveUniqueNamesAndKnownFields(t *testing.T) {
	seen := map[string]bool{}
	for _, group := range table {
		for _, c := range group.controls {
			if seen[c.name] {
				t.Errorf("two controls are called %s: rename the new one", c.name)
			}
			seen[c.name] = true
			for name := range strings.FieldsSeq(c.fields + " " + c.actor + " " + c.inputs) {
				if !slices.ContainsFunc(fieldTable, func(f field) bool { return f.name == name }) {
					t.Errorf("%s has the unknown field %s: add it to fieldTable", c.name, name)
				}
			}
		}
	}
}

// busyStates returns states in which the choice of a broker, a client or a topic matters.
func busyStates() []State {
	plain := State{
		Brokers: []Broker{
			{Name: "A", Up: true, InSync: true},
			{Name: "B", Up: true, InSync: true},
			{Name: "2", Up: true, InSync: true},
		},
		Consumers: []Consumer{{Name: "1", Group: "g1"}, {Name: "2", Group: "g2"}, {Name: "3"}},
		Producers: []Producer{{Name: "1"}, {Name: "2", ID: "2"}},
		Topics:    []Topic{{"1", []int64{0}}, {"2", []int64{0}}},
		Batches:   2,
	}
	plain.Leader = plain.Brokers[0]
	plain.Current = plain.Consumers[2]
	plain.Sender = plain.Producers[0]

	committed := plain
	committed.Current.ReadCommitted = true
	ended := plain
	ended.Consumers = []Consumer{{Name: "2", Group: "g2", Closed: true}}
	return []State{plain, committed, ended}
}

func TestAButtonsRowListsTheFieldsThatChangeItsLine(t *testing.T) {
	const value = "2" // busyStates have one of everything with this name
	for _, button := range buttons {
		listed := strings.Fields(button.fields + " " + button.actor + " " + button.inputs)
		for _, f := range fieldTable {
			changesLine := slices.ContainsFunc(busyStates(), func(s State) bool {
				return button.line(press{&s, Fields{f.name: value}}) != button.line(press{&s, nil})
			})
			isListed := slices.Contains(listed, f.name)
			switch {
			case changesLine && !isListed:
				t.Errorf("%s reads %s: add that to its fields, actor or inputs", button.name, f.name)
			case isListed && !changesLine:
				t.Errorf("%s ignores %s: remove that from its row", button.name, f.name)
			}
		}
	}
}
