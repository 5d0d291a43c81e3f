package level

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

// Search is one set of histories: some data, and every placement of some faults.
type Search struct {
	Name      SearchName
	Setup     world.Setup
	MaxFaults int
}

// SearchName tells apart the searches of a level.
type SearchName string

// The searches, in the order in which a program meets them.
const (
	TaskData   SearchName = "task-data"
	LongOutage SearchName = "long-outage"
	OtherData  SearchName = "other-data"
	SetOrder   SearchName = "set-order"
)

// Searches returns the searches that a program must pass. Only a level with outages has a long one.
func (l *Level) Searches() []*Search {
	first := Search{Name: TaskData, Setup: l.Setup, MaxFaults: l.MaxFaults}
	first.Setup.IsGoalMet = func(r *world.Run) bool { return l.Check(r).Severity == None }
	searches := []*Search{&first}

	if l.HasOutages() {
		outage := Search{Name: LongOutage, Setup: first.Setup, MaxFaults: 1}
		outage.Setup.Faults = []world.FaultKind{world.LongOutage}
		searches = append(searches, &outage)
	}

	other := Search{Name: OtherData, Setup: first.Setup, MaxFaults: 1}
	other.Setup.Data = l.otherData

	reordered := Search{Name: SetOrder, Setup: first.Setup, MaxFaults: l.MaxFaults}
	reordered.Setup.ReordersSets = true
	return append(searches, &other, &reordered)
}

// HasOutages reports whether a send or a charge can fail many times in a row.
func (l *Level) HasOutages() bool { return slices.Contains(l.Setup.Faults, world.Outage) }

// FaultKinds returns the kinds of faults in all of the level's searches.
func (l *Level) FaultKinds() []world.FaultKind {
	if l.HasOutages() {
		return append(slices.Clone(l.Setup.Faults), world.LongOutage)
	}
	return l.Setup.Faults
}
