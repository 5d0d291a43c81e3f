package page

import (
	"strings"

	"kaenlog/scripts/referee/lessons"
	"kaenlog/scripts/site/source"
)

// Mark says that a real Kafka gave every result that a scenario expects.
type Mark struct {
	Version   string   `json:"version"`
	Sentences []string `json:"sentences"` // the keys of messages, after "confirmed."
}

// loadMarks reads the recordings of the scenarios.
func (c *course) loadMarks() {
	c.marks = map[string]Mark{}
	for name, script := range c.scenarios {
		confirmed, err := lessons.Confirmed(c.repo, name, script)
		if err != nil {
			c.errs.Add(source.Start(lessons.File(name, script)), "%v", err)
		}
		if confirmed == nil {
			continue
		}
		m := Mark{confirmed.Version, []string{confirmed.PlayedBy}}
		if confirmed.Refetched {
			m.Sentences = append(m.Sentences, "refetched")
		}
		if confirmed.PowerCut {
			m.Sentences = append(m.Sentences, "power-cut")
		}
		c.marks[name] = m
	}
}

// markText returns a scenario's mark, or "" if it has none.
func (e *edition) markText(scenario string) string {
	var text []string
	for _, key := range e.marks[scenario].Sentences {
		text = append(text, e.T("confirmed."+key, "version", e.marks[scenario].Version))
	}
	return strings.Join(text, " ")
}
