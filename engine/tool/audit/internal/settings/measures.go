package settings

import (
	"maps"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Measures are the steps towards careful settings, each named after the setting that it corrects.
// One comes before those that it can make unnecessary. Only a search shows whether it helps.
var Measures = []string{Acks, Retries, Idempotence, DeliveryTimeout, Replicas, MinISR, Unclean, ELR,
	Reset, Commits}

// Changes returns what a measure changes in a part. It leaves open values to a question.
func (p *Part) Changes(measure string) values {
	k := keyOf(measure)
	if k.part() != p.Side || p.IsAbsent || !p.CanSet(measure) {
		return nil
	}
	careful := p.Careful()
	switch {
	case measure == DeliveryTimeout && careful.Number(measure) < number(k.Default):
		return values{measure: k.Default}
	case measure == Retries && careful.Number(measure) < number(p.library.enoughRetries()):
		return values{measure: p.library.enoughRetries()}
	case measure == MinISR && careful.Number(MinISR) >= max(careful.Number(Replicas), 3):
		return values{MinISR: itoa(max(careful.Number(Replicas)-1, 2))}
	case measure == DeliveryTimeout, measure == Retries, isCareful(measure, careful.Text(measure)):
		return nil
	case measure == Commits && !p.isSet(Commits) && p.library.lateCommit != nil:
		return p.library.lateCommit
	}
	changes := values{measure: carefulValues[measure]}
	switch {
	case measure == Acks && p.discardsErrors():
		changes[Async] = "false"
	case measure == Replicas && p.Values[MinISR].Source == Default:
		changes[MinISR] = carefulValues[MinISR]
	case measure == Idempotence:
		if next := careful.With(changes); next.refused != "" || !next.IsOn(Idempotence) {
			maps.Copy(changes, next.idempotenceNeeds())
		}
	}
	return changes
}

// Apply returns the part after some measures.
func (p *Part) Apply(measures []string) *Part {
	for _, measure := range Measures {
		if slices.Contains(measures, measure) {
			p = p.With(p.Changes(measure))
		}
	}
	return p
}

// Causes returns the lines that a measure corrects, or the part's own line if a default is at
// fault.
func (p *Part) Causes(measure string) (lines []scan.Position) {
	names := []string{measure}
	if measure == Commits {
		names = append(names, AutoCommit, OffsetStore)
	}
	for _, name := range names {
		for _, v := range []Value{p.given[name], p.Values[name]} {
			if v.Line > 0 && v.Text != "" && (measure == MinISR || !isCareful(name, v.Text)) {
				lines = append(lines, v.Position)
			}
		}
	}
	switch {
	case lines != nil || p.Values[measure].Source == FromFlag:
		return slices.Compact(lines)
	case measure == Replicas && p.brokers.count > 0:
		return []scan.Position{p.brokers.at}
	case p.Line > 0:
		return []scan.Position{p.Position}
	}
	return nil
}
