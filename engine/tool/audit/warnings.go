package audit

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
)

// warnings adds those about values that the search cannot play.
func (r *report) warnings() []settings.Warning {
	all := slices.Clone(r.Warnings)
	if !r.canSearch() {
		return all
	}
	for _, p := range r.Parts {
		adjusted := judge.FirstCase(r.Settings).With(p).Config().Adjusted()
		for _, k := range r.ShownKeys(p) {
			if text := adjusted[k.Name]; text != "" {
				w := settings.Warning{Setting: k.Name, Position: p.Values[k.Name].Position,
					Message: r.Language.Say("The search uses {0}={1}, the nearest that it can play.",
						"การค้นหาใช้ {0}={1} ซึ่งเป็นค่าใกล้สุดที่จำลองได้", k.Name, text)}
				isExplained := k.Name == settings.MinISR && text == p.Text(settings.Replicas)
				if !isExplained && !slices.Contains(all, w) {
					all = append(all, w)
				}
			}
		}
	}
	return all
}

func (r *report) caveats() (all []settings.Warning) {
	for _, c := range r.Caveats {
		all = append(all, c.Warning)
	}
	return all
}

// warningGroup is a message, and all the lines that it is about.
type warningGroup struct {
	message string
	lines   []scan.Position
}

func grouped(warnings []settings.Warning) (groups []*warningGroup) {
	byMessage := map[string]*warningGroup{}
	for _, w := range warnings {
		g := byMessage[w.Message]
		if g == nil {
			g = &warningGroup{message: w.Message}
			byMessage[w.Message] = g
			groups = append(groups, g)
		}
		if w.Line > 0 {
			g.lines = append(g.lines, w.Position)
		}
	}
	return groups
}
