package page

import (
	"strings"

	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/site/content/source"
)

// Mark says that a real Kafka gave every result that a scenario expects.
type Mark struct {
	Version   string   `json:"version"`
	Sentences []string `json:"sentences"` // the keys of messages, after "confirmed."

	// Measured has Kafka's own values, where the scenario expects a range.
	Measured string `json:"measured,omitempty"`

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
		if m.Measured = confirmed.Measured; m.Measured != "" {
			m.Sentences = append(m.Sentences, "measured")
		}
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
		text = append(text, e.T("confirmed."+key, "version", m.Version, "newer", m.Newer,
			"measured", m.Measured))
	}
	return strings.Join(text, " ")
}

// incidentMarkText says which of an incident's verdicts Kafka has confirmed, or returns "".
func (e *edition) incidentMarkText(in *playedIncident) string {
	if in.confirmed == nil {
		return ""
	}
	text := e.T("page.on-call.confirmed",
		"version", in.confirmed.Version,
		"goal", strings.TrimSuffix(in.Goals[0].Label.In(e.Lang), "."),
		"measured", in.confirmed.Measured,
		"fixes", in.Labels(e.Lang, in.Kafka.Fixes...),
		"wrong", in.Labels(e.Lang, in.Kafka.Tempting))
	if in.confirmed.Newer == lessons.Differs {
		text += " " + e.T("confirmed.differs", "newer", recording.NewerVersion)
	}
	return text
}
