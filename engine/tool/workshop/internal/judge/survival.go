package judge

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
)

// This file lets the page show a repaired program with the faults that broke an earlier version.

// placement is where the faults of a history have struck.
type placement struct {
	search level.SearchName
	faults []placedFault
}

// placedFault is a fault with the name of the call at which it has struck.
type placedFault struct {
	world.Fault
	callName string
}

func (p player) placementOf(run *world.Run) placement {
	var faults []placedFault
	for _, e := range run.Events {
		if e.Kind == world.FaultEvent {
			faults = append(faults, placedFault{run.Faults[len(faults)], e.Call})
		}
	}
	return placement{search: p.Name, faults: faults}
}

// survival pictures the entry with faults like those of a placement. It returns nil if none of them
// can strike.
func (e entry) survival(like placement) (jsonenc.Object, error) {
	if len(like.faults) == 0 {
		return nil, nil
	}
	p, err := e.playerOf(like.search)
	if err != nil {
		return nil, err
	}
	// The reader wants to see the crash at the same call, even where the search has skipped that.
	p.Setup.ListsEveryCrash = true
	faults, err := p.historyLike(like.faults)
	if err != nil || len(faults) == 0 {
		return nil, err
	}
	// A later crash leaves fewer calls and steps, so it could pass a limit that the search has not.
	if o := p.play(faults); o.err != nil || o.severity != level.None {
		return nil, o.err
	}
	return p.pictured(faults)
}

// historyLike returns the history of this program that is nearest to one of another program. It
// leaves out a fault whose kind cannot strike.
func (p player) historyLike(placed []placedFault) (faults history, _ error) {
	for _, wanted := range placed[:min(len(placed), p.MaxFaults)] {
		run, err := p.replay(faults)
		if err != nil {
			return nil, err
		}
		var candidates []placedFault
		for i, fault := range run.Next {
			if fault.Kind == wanted.Kind {
				candidates = append(candidates, placedFault{fault, run.NextCalls[i]})
			}
		}
		if len(candidates) > 0 {
			nearest := slices.MinFunc(candidates, func(a, b placedFault) int {
				return slices.Compare(a.distanceTo(wanted), b.distanceTo(wanted))
			})
			faults = append(faults, nearest.Fault)
		}
	}
	return faults, nil
}

// distanceTo lists the differences between two faults, the most important first.
func (f placedFault) distanceTo(other placedFault) []int {
	distance := func(a, b int) int { return max(a-b, b-a) }
	isOtherCall := distance(cmp.Compare(f.callName, other.callName), 0)
	return []int{isOtherCall, distance(f.Variant, other.Variant), distance(f.Call, other.Call)}
}
