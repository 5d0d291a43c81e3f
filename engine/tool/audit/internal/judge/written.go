package judge

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Source code can fail an audit, but cannot pass it, because any function may change a setting.

// writtenValues returns those on which a problem's absence rests.
func writtenValues(s *settings.Settings, problem search.Problem) (all []settings.Written) {
	for _, p := range s.Parts {
		for _, name := range decidingSettings(p, problem) {
			if p.IsAsWritten(name) {
				all = append(all, settings.Written{Setting: name, Part: p})
			}
		}
	}
	return all
}

// decidingSettings returns those that a user has to confirm to rule out a problem.
func decidingSettings(p *settings.Part, problem search.Problem) []string {
	durability := []string{settings.Acks, settings.Replicas, settings.MinISR}
	if p.Client() == settings.KafkaGo {
		durability = append(durability, settings.Async)
	}
	switch problem {
	case search.Duplicated, search.Reordered:
		if p.Side == scan.Producer && p.IsOn(settings.Idempotence) {
			return []string{settings.Idempotence}
		}
		return []string{settings.Acks, settings.Retries, settings.InFlight}
	case search.Failed:
		return []string{settings.Retries, settings.DeliveryTimeout}
	case search.Repeated:
		return []string{settings.Commits}
	case search.Skipped:
		return slices.Concat(durability, []string{settings.Reset, settings.Commits})
	}
	return durability
}
