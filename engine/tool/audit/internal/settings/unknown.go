package settings

import (
	"maps"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// What to put in the place of a value that the input does not tell.

// carefulValues are those that an audit compares with.
var carefulValues = values{
	Acks: "all", Idempotence: "true", Async: "false", Retries: itoa(maxInt),
	Replicas: "3", MinISR: "2", Unclean: "false", ELR: "1",
	Reset: "earliest", Commits: AfterWork, AutoCommit: "false", OffsetStore: "false",
}

// isCareful reports whether a value is valid, and at least as careful as that of carefulValues.
func isCareful(name, text string) bool {
	k := keyOf(name)
	text, isValid := k.parse(text)
	if isValid && k.choices == "" && carefulValues[name] != "" {
		return number(text) >= number(carefulValues[name])
	}
	return isValid && text == carefulValues[name]
}

// isRiskier reports whether one valid value risks records more than another. "" risks nothing.
func isRiskier(name, text, than string) bool {
	if text == "" || text == than {
		return false
	}
	switch name {
	case Acks:
		return text < than // 0, 1, all
	case Reset:
		return text == "latest"
	case Retries, DeliveryTimeout, Replicas, MinISR:
		return number(text) < number(than)
	case InFlight, FlushMessages:
		return number(text) > number(than)
	}
	return than == carefulValues[name]
}

// PossibleValue is a risky value that the input shows, and that may or may not apply.
type PossibleValue struct {
	Text string
	scan.Position
}

// notePossible keeps the riskiest of the values that an unknown one may be.
func (v *Value) notePossible(name, text string, at scan.Position) {
	text, isValid := keyOf(name).parse(text)
	isWorst := v.Possible.Text == "" || isRiskier(name, text, v.Possible.Text)
	if isValid && isWorst && !isCareful(name, text) {
		v.Possible = PossibleValue{text, at}
	}
}

// IsOpen reports whether a value is unknown, or is a replica count or minimum that is not shown.
func (p *Part) IsOpen(name string) bool {
	source := p.Values[name].Source
	if name == Replicas || name == MinISR {
		return source == Unknown || source == Assumed || source == Default
	}
	return source == Unknown
}

// Assume returns the part as it would be if its open values were some given ones. It leaves out
// those with which the client would not start, or for which the cluster has too few brokers.
func (p *Part) Assume(assumed values) *Part { return p.assumeWhere(p.IsOpen, assumed) }

// AssumeWorst is like Assume, but also replaces provisional values.
func (p *Part) AssumeWorst(worst values) *Part { return p.assumeWhere(p.IsUncertain, worst) }

func (p *Part) assumeWhere(isReplaced func(name string) bool, assumed values) *Part {
	var pending []string
	for _, name := range slices.Sorted(maps.Keys(assumed)) {
		if isReplaced(name) {
			pending = append(pending, name)
		}
	}
	// One value can make another possible, so each is tried twice.
	for _, name := range slices.Concat(pending, pending) {
		next := p.clone()
		next.given[name] = Value{Text: assumed[name], Source: FromFile}
		next.resolve()
		if next.refused == "" {
			p = next
		}
	}
	return p
}

// Careful returns the part with careful values in the place of open ones.
func (p *Part) Careful() *Part {
	p = p.Assume(carefulValues)
	if !p.IsOn(Idempotence) {
		return p.Assume(values{InFlight: "1"})
	}
	return p
}

// WithoutIdempotence returns a producer that accepts any acks.
func (p *Part) WithoutIdempotence() *Part {
	next := p.clone()
	next.isTransactional = false
	next.given[Acks] = p.Values[Acks]
	return next.With(values{Idempotence: "false"})
}
