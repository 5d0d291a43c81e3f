package settings

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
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

// Edit is a remedy for one part, in its client's own names. No line is copied from the input.
type Edit struct {
	Remove, Add []string
	Set         values
}

// Edit returns the lines that apply some measures.
func (p *Part) Edit(measures []string) Edit {
	e, next := Edit{Set: values{}}, p.Apply(measures)
	for _, k := range allKeys {
		before, after := p.given[k.Name], next.given[k.Name]
		if before == after {
			continue
		}
		e.Set[k.Name] = after.Text
		if k.Name == Replicas && p.brokers.count > 0 && p.brokers.count < number(after.Text) {
			e.Add = append(e.Add, p.language.Say("# run {0} brokers", "# รัน broker {0} ตัว", after.Text))
		}
		if before.Text == after.Text && before.Source == FromFile {
			continue
		}
		if line := p.Spell(k.Name, before.Text); before.Source == FromFile && line != "" {
			e.Remove = append(e.Remove, line+p.library.lineEnd(k.Name))
		}
		if line := p.Spell(k.Name, after.Text); line != "" {
			e.Add = append(e.Add, line+p.library.lineEnd(k.Name))
		}
	}
	return e
}

// Spell writes a setting as the part's client takes it, or returns "" if it is to be left out.
func (p *Part) Spell(name, text string) string {
	written, syntax := p.given[name].written, p.given[name].syntax
	switch {
	case p.library.options != nil:
		return p.library.spell(name, written, text)
	case p.Client() == Librdkafka && p.syntax == dotNetSyntax:
		return spellInDotNet(name, text)
	case written != "":
	case p.isInVariables:
		name = cmp.Or(values{Replicas: "default.replication.factor"}[name], name)
		written, syntax = strings.ToUpper(strings.ReplaceAll(p.prefix+name, ".", "_")), p.syntax
	default:
		written, syntax = p.prefix+name, p.syntax
		if !strings.Contains(syntax, "NAME") { // it is that of one particular flag
			syntax = ""
		}
	}
	if p.Client() == OtherClient && text == "all" {
		text = "-1" // the protocol's own value, which needs no quotes in any language
	}
	return fill(cmp.Or(syntax, "NAME=VALUE"), written, text)
}

func fill(template, name, value string) string {
	return strings.NewReplacer("NAME", name, "VALUE", value).Replace(template)
}
