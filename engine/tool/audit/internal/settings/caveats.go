package settings

import (
	"cmp"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Caveat is a warning without which the answer would mislead, so it is shown beside the headline.
type Caveat struct {
	Warning
	Kind CaveatKind
}

// CaveatKind says how a caveat limits the answer.
type CaveatKind int

// The kinds, with the most urgent first.
const (
	Hidden    CaveatKind = iota // an override hides a riskier value
	EmptyFile                   // as a failed export leaves it
	Untested                    // a setting can lose records in a way that the search does not try
	NoSetting                   // a file has other values, and may be the wrong one for a client
	Remark                      // it does not change the headline
)

// HasCaveat reports whether there is one of a kind.
func (s *Settings) HasCaveat(kind CaveatKind) bool {
	return slices.ContainsFunc(s.Caveats, func(c Caveat) bool { return c.Kind == kind })
}

func (s *Settings) addCaveat(kind CaveatKind, name string, at scan.Position, en, th string,
	args ...any) {
	s.Caveats = append(s.Caveats, Caveat{Warning{s.Language.Say(en, th, args...), name, at}, kind})
}

// sortCaveats also removes repeats, such as those of topics that inherit one line.
func (s *Settings) sortCaveats() {
	slices.SortFunc(s.Caveats, func(a, b Caveat) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.File, b.File),
			cmp.Compare(a.Line, b.Line), cmp.Compare(a.Message, b.Message))
	})
	s.Caveats = slices.Compact(s.Caveats)
}
