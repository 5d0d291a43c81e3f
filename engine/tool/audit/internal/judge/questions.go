package judge

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Question asks for a setting's value, which is open or provisional in some parts.
type Question struct {
	Setting string
	Parts   []*settings.Part
}

// Questions returns the open values that bear on the undecided problems. If a loss is to be fixed,
// it adds the unknown values that the remedy depends on.
func Questions(s *settings.Settings, outcomes []*Outcome) []Question {
	open := openValues(s)
	isAsked := map[string]bool{}
	for _, o := range outcomes {
		bears := func(q Question) bool {
			return slices.ContainsFunc(worstValues[o.Problem],
				func(worst values) bool { return worst[q.Setting] != "" })
		}
		for _, q := range open {
			isUnknown := q.Parts[0].Values[q.Setting].Source == settings.Unknown
			switch {
			case o.ShortRetries != nil:
			case o.Group == Undecided && (bears(q) || !slices.ContainsFunc(open, bears)),
				o.Group == Fix && o.Problem == search.Lost && isUnknown && bears(q):
				isAsked[q.Setting] = true
			}
		}
	}
	return slices.DeleteFunc(open, func(q Question) bool { return !isAsked[q.Setting] })
}

// openValues has a question for each one that can change a verdict.
func openValues(s *settings.Settings) (all []Question) {
	for _, p := range s.Parts {
		for _, k := range p.Keys() {
			if !p.IsUncertain(k.Name) || !isVaried(k.Name) || isMoot(p, k.Name) {
				continue
			}
			i := slices.IndexFunc(all, func(q Question) bool { return q.Setting == k.Name })
			if i < 0 {
				i = len(all)
				all = append(all, Question{Setting: k.Name})
			}
			all[i].Parts = append(all[i].Parts, p.Equal...)
		}
	}
	return all
}

func isVaried(setting string) bool {
	for _, list := range worstValues {
		if slices.ContainsFunc(list, func(worst values) bool { return worst[setting] != "" }) {
			return true
		}
	}
	return false
}

// isMoot reports whether a question does not matter, or can wait for the answer to another.
func isMoot(p *settings.Part, setting string) bool {
	switch setting {
	case settings.MinISR:
		return p.Careful().Number(settings.Replicas) == 1
	case settings.InFlight:
		return p.IsUncertain(settings.Idempotence)
	case settings.AutoCommit, settings.OffsetStore:
		return p.IsOpen(settings.Commits) // we ask when it commits instead
	}
	return false
}
