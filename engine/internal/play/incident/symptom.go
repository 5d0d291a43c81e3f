package incident

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/narration"
)

// earlyAlert returns a warning if the unchanged run shows no symptom when the incident opens. The
// symptom is a broken line of the goal that is also missed at the end.
func (t *trial) earlyAlert() *Problem {
	if t.alertMs >= t.lengthMs {
		return nil
	}
	unmet := t.missed()
	for ms := t.alertMs; ms < t.lengthMs; ms += sampleMs - ms%sampleMs {
		for _, g := range unmet {
			if !g.isBrokenAt(sim.StartMs + ms) {
				continue
			}
			if ms == t.alertMs {
				return nil
			}
			return problemAt("alert", 1, "the incident opens before its symptom: the alert is at %s, "+
				"but %s first breaks at %s. Make the alert later",
				narration.Duration(t.alertMs), g.text(), narration.Duration(ms))
		}
	}
	return problemAt("alert", 1, "the goal shows no symptom: none of its lines breaks before the "+
		"script ends. Add one that the symptom breaks, such as expect max-latency=0s..5s")
}

// isBrokenAt reports whether the goal is missed at a moment, or has fallen below a limit that it
// had reached. A number that has still to rise is no symptom.
func (g *goal) isBrokenAt(timeMs int64) bool {
	state, wasMet := open, false
	for _, p := range g.points {
		if p.timeMs > timeMs {
			break
		}
		state = p.state
		wasMet = wasMet || state == met
	}
	return state == missed || state == open && wasMet
}
