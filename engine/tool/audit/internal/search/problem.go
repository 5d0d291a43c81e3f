package search

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/view/model"
)

// Problem is what can go wrong.
type Problem string

// The problems.
const (
	Lost        Problem = "lost"
	Duplicated  Problem = "duplicated"
	Reordered   Problem = "reordered"
	Skipped     Problem = "skipped"
	Repeated    Problem = "repeated"
	Unavailable Problem = "unavailable"
	Failed      Problem = "failed"
)

// Problems lists them in the order of a report.
var Problems = []Problem{Lost, Duplicated, Reordered, Skipped, Repeated, Unavailable, Failed}

// IsOfConsumer reports whether it takes a consumer to show the problem.
func (p Problem) IsOfConsumer() bool { return p == Skipped || p == Repeated }

// scope is a set of problems that are judged on the same histories.
type scope int

const (
	ofProducer scope = iota // no consumer runs
	ofConsumer
	ofOutage // brokers stop for good
)

func (p Problem) scope() scope {
	switch {
	case p.IsOfConsumer():
		return ofConsumer
	case p == Unavailable:
		return ofOutage
	}
	return ofProducer
}

// shows reports whether a trial has ended with a problem.
func (t *trial) shows(p Problem) bool {
	switch {
	case p == Unavailable:
		return t.outageScript != ""
	case p == Failed && t.excusesFailures:
		return false
	}
	return p.evidence(t.model) != ""
}

// evidence returns the expect line that shows the problem, or "" if the model does not have it.
func (p Problem) evidence(m *model.Model) string {
	partition, group := m.Partitions[0], m.Group(groupName)
	lost, duplicated := m.Harm()
	switch {
	case p == Lost:
		return expectHarm("acknowledged-lost", lost)
	case p == Duplicated:
		return expectHarm("duplicated", duplicated)
	case p == Reordered:
		var late model.Harm
		for b := range partition.Reordered() {
			late = model.Harm{Count: late.Count + len(b.Records), Example: b.Records[0]}
		}
		return expectHarm("reordered", late)
	case p == Failed:
		return expectHarm("failed", model.Harm{Count: m.Sends.Failed, Example: m.LastFailed})
	case p == Skipped:
		if all := group.Skipped(partition); all != nil {
			return expectHarm("--group "+groupName+" skipped", model.Harm{Count: len(all), Example: all[0]})
		}
	case p == Repeated && group.Repeated > 0:
		return "expect --group " + groupName + " processed=" + values(group.Processed) +
			" repeated=" + itoa(group.Repeated)
	}
	return ""
}

func expectHarm(name string, h model.Harm) string {
	switch h.Count {
	case 0:
		return ""
	case 1:
		return "expect " + name + "=" + string(h.Example.Value)
	}
	return "expect " + name + "-count=" + strconv.Itoa(h.Count)
}

func values(records []*model.Record) string {
	var all []string
	for _, r := range records {
		all = append(all, string(r.Value))
	}
	return strings.Join(all, ",")
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
