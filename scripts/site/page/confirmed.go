package page

import (
	"strings"

	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee/lessons"
	"kaenlog/scripts/site/source"
)

// Mark says that a real Kafka gave every result that a scenario expects.
type Mark struct {
	Version   string   `json:"version"`
	Sentences []string `json:"sentences"` // the keys of messages, after "confirmed."

	// Newer is a later Kafka that has played the scenario too. A sentence has its outcome.
	Newer string `json:"newer,omitempty"`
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
		m := Mark{Version: confirmed.Version, Sentences: []string{confirmed.PlayedBy}}
		if confirmed.Refetched {
			m.Sentences = append(m.Sentences, "refetched")
		}
		if confirmed.PowerCut {
			m.Sentences = append(m.Sentences, "power-cut")
		}
		if confirmed.Newer != lessons.NotRun {
			m.Newer = recording.NewerVersion
			m.Sentences = append(m.Sentences, string(confirmed.Newer))
		}
		c.marks[name] = m
	}
}

// markText returns a scenario's mark, or "" if it has none.
func (e *edition) markText(scenario string) string {
	var text []string
	m := e.marks[scenario]
	for _, key := range m.Sentences {
		text = append(text, e.T("confirmed."+key, "version", m.Version, "newer", m.Newer))
	}
	return strings.Join(text, " ")
}
