package syntax

import (
	"strings"
	"testing"
)

func TestEveryCommandThatActsHasSamplesThatParse(t *testing.T) {
	actors := strings.NewReplacer("{broker}", "A", "{consumer}", "kitchen")
	for _, s := range specs {
		if len(s.samples) == 0 && !s.isReadOnly && s.name != "config" {
			t.Errorf("add samples to the row of %s in commands.go", s.name)
		}
		for _, sample := range s.samples {
			line := Lines(actors.Replace(sample))[0]
			if line.Command == nil || line.Name != s.name {
				t.Errorf("the sample %q is not a valid use of %s: fix it in commands.go", sample, s.name)
			}
		}
	}
}
