package settings

import (
	"cmp"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// The values that the user adds. An override replaces what the input shows. An assumption never
// does, so it cannot hide a later change in the input.

// ParseAssumptions returns valid values by their canonical names, or a UsageError.
func ParseAssumptions(assumed values, l language) (values, error) {
	for _, name := range []string{TopicChoice, ProfileChoice} {
		if _, ok := assumed[name]; ok {
			return nil, UsageError(l.Say("choose a {0} with --set {0}=NAME",
				"ให้เลือก {0} ด้วย --set {0}=NAME", name))
		}
	}
	return parseValues(assumed, l)
}

// shown returns the value that the input gives a setting, if any. A client's default counts,
// whereas a topic may get another default from brokers that the input does not have.
func (p *Part) shown(name string) (text string, at scan.Position) {
	switch v := p.Values[name]; {
	case v.Source == Unknown:
		return v.Possible.Text, v.Possible.Position
	case p.IsAbsent, v.Source == Assumed, v.Source == Default && p.Side == scan.Topic:
		return "", scan.Position{}
	default:
		return v.Text, cmp.Or(v.Position, p.Position)
	}
}

func (s *Settings) override(overrides values) {
	s.Recognised = s.Recognised || len(overrides) > 0
	for i, p := range s.Parts {
		for _, k := range allKeys {
			text, isOverridden := overrides[k.Name]
			if shown, at := p.shown(k.Name); isOverridden && isRiskier(k.Name, shown, text) {
				s.addCaveat(Hidden, k.Name, at,
					"Your override {0}={1} hides the riskier value {2}, which we did not check.",
					"{0}={1} ที่คุณ override ไว้ทับค่า {2} ซึ่งเสี่ยงกว่า เราจึงไม่ได้ตรวจค่านั้น",
					k.Name, text, shown)
			}
		}
		s.Parts[i] = p.With(overrides).confirm(overrides)
	}
}

// CanAssume reports whether an assumption would fill in or confirm a value, and hide no risk.
func (p *Part) CanAssume(name, text string) bool {
	given := p.given[name]
	isMissing := given.Source == "" || given.Source == Default
	isUnreadable := given.Source == Unknown && given.refusal == ""
	isUnconfirmed := p.IsProvisional(name) || p.IsAsWritten(name)
	shown, _ := p.shown(name)
	return keyOf(name).part() == p.Side && !isRiskier(name, shown, text) &&
		(isMissing && p.CanSet(name) || isUnreadable || isUnconfirmed)
}

func (s *Settings) assume(assumed values) {
	// An assumption that answers a question is not meant for the parts that have a known default.
	isAnswer := map[string]bool{}
	for name := range assumed {
		isAnswer[name] = slices.ContainsFunc(s.Parts, func(p *Part) bool { return p.IsUncertain(name) })
	}
	for i, p := range s.Parts {
		filled := values{}
		for _, k := range allKeys {
			text, isAssumed := assumed[k.Name]
			isMeant := p.IsUncertain(k.Name) || p.IsAsWritten(k.Name) || !isAnswer[k.Name]
			switch shown, at := p.shown(k.Name); {
			case !isAssumed, p.Values[k.Name].Source == FromFlag:
			case p.CanAssume(k.Name, text) && isMeant:
				filled[k.Name] = text
				s.noteAssumption(p, k.Name, text)
			case isRiskier(k.Name, shown, text):
				s.addCaveat(Remark, k.Name, at,
					"Your assumption {0}={1} does not replace the riskier value {2}.",
					"{0}={1} ที่คุณสมมติไว้ไม่ได้แทนค่า {2} ซึ่งเสี่ยงกว่า", k.Name, text, shown)
			}
		}
		s.Parts[i] = p.fillIn(filled).confirm(filled)
	}
}

func (s *Settings) noteAssumption(p *Part, name, text string) {
	old := p.Values[name]
	s.Recognised = s.Recognised || old.Source == Unknown
	if (old.Source == Unknown || old.isProvisional) && old.Line > 0 {
		s.addCaveat(Remark, name, old.Position,
			"We cannot tell the value here, so we used your assumption {0}={1}.",
			"บอกค่าตรงนี้ไม่ได้ จึงใช้ {0}={1} ตามที่คุณสมมติ", name, text)
	} else if p.brokers.count > 0 && old.Source != FromFile {
		s.addCaveat(Remark, name, p.brokers.at,
			"These brokers do not set {0}, so your assumption of {1} holds only if you set it elsewhere.",
			"broker ชุดนี้ไม่ได้ตั้ง {0} ค่า {1} ที่คุณสมมติจึงจริงก็ต่อเมื่อไปตั้งไว้ที่อื่น", name, text)
	}
}

// fillIn returns the part with some assumptions. Each keeps its line, which is the one to fix.
func (p *Part) fillIn(assumed values) *Part {
	if len(assumed) == 0 {
		return p
	}
	next := p.clone()
	next.IsAbsent = false
	for name, text := range assumed {
		old := p.given[name]
		next.given[name] = Value{Text: text, Source: FromFlag, Position: old.Position,
			written: old.written, isAssumption: true}
	}
	next.resolve()
	return next
}
