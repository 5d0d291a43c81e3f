package settings

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Values that were read, and that may still not be those in effect. A risky one is a finding, but a
// safe one does not pass until the user confirms it.

var (
	sourceFile = scan.Pattern(
		`^\.(java|kts?|scala|groovy|clj|py|[mc]?[jt]sx?|go|rb|php|cs|fs|rs|c|cc|cpp|h|hpp|exs?)$`)
	dataFile = scan.Pattern(`^\.(json|conf|toml|ini|hcl|tfvars|xml|properties|log)$`)

	// jsonText matches a text that has only strings, numbers, constants and JSON's punctuation.
	jsonText = scan.Pattern(`^\s*[{\[]([\s{}\[\]:,.\d-]|"([^"\\]|\\.)*"|true|false|null)*$`)
)

// isData reports whether a text that was scanned as code is that of a settings file.
func isData(code scan.Fragment) bool {
	return dataFile().MatchString(languageOf(code.File)) || jsonText().MatchString(code.Text)
}

// IsAsWritten reports whether a value is that of a client or a topic in source code, where
// any function may change it, and the user has not confirmed it.
func (p *Part) IsAsWritten(name string) bool {
	return p.isInCode && keyOf(name).part() == p.Side && p.CanSet(name) &&
		!slices.Contains(p.confirmed, name)
}

// Written is a setting of a part in source code, which keeps a problem away if nothing changes it.
type Written struct {
	Setting string
	Part    *Part
}

// Confirmations returns the assumptions, as NAME=VALUE, that confirm some settings. Where parts
// differ it has the riskiest value, because an assumption never replaces a riskier one.
func Confirmations(all []Written) (pairs []string) {
	riskiest := values{}
	for _, w := range all {
		text, other := w.Part.Text(w.Setting), riskiest[w.Setting]
		if other == "" || isRiskier(w.Setting, text, other) {
			riskiest[w.Setting] = text
		}
	}
	for _, name := range slices.Sorted(maps.Keys(riskiest)) {
		pairs = append(pairs, name+"="+riskiest[name])
	}
	return pairs
}

// IsProvisional reports whether the environment may replace a known value, as it may replace a
// placeholder's default.
func (p *Part) IsProvisional(name string) bool { return p.Values[name].isProvisional }

// IsUncertain reports whether a value is open or provisional, and so worth a question.
func (p *Part) IsUncertain(name string) bool { return p.IsOpen(name) || p.IsProvisional(name) }

// Doubt says why the environment may decide a value, or returns "".
func (p *Part) Doubt(name string) string {
	if v := p.Values[name]; v.isProvisional || v.isInEnvFile {
		return v.note
	}
	return ""
}

func (p *Part) confirm(byUser values) *Part {
	next := *p
	next.confirmed = slices.Concat(p.confirmed, slices.Collect(maps.Keys(byUser)))
	return &next
}

// doubtManualCommit makes the order of the commit and the work unknown if the application may
// choose it, since no setting tells that order.
func (p *Part) doubtManualCommit() {
	v := p.Values[Commits]
	if p.given[Commits].Source != "" || v.Source == Unknown {
		return
	}
	mayBeOff := func(name string) bool { return !p.IsOn(name) || p.IsOpen(name) }
	var cause string
	switch p.Client() {
	case SmallRye, Connect: // they commit what the application has finished
	case Spring, CloudStream:
		if strings.HasPrefix(p.Text(ackMode), "manual") || p.IsOpen(ackMode) {
			cause = ackMode
		}
	default:
		if mayBeOff(AutoCommit) {
			cause = AutoCommit
		} else if p.Client() == Librdkafka && mayBeOff(OffsetStore) {
			cause = OffsetStore
		}
	}
	if cause != "" {
		p.Values[Commits] = Value{Text: v.Text, Source: Unknown, Position: p.Values[cause].Position,
			isManual: true}
	}
}
