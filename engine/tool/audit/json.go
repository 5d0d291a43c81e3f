package audit

import (
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

type object = jsonenc.Object

func (r *report) json() object {
	worst := r.outcome(search.Lost).Worst.With(r.outcome(search.Skipped).Worst.Consumer)
	var problems object
	for _, p := range search.Problems {
		if r.outcomes != nil {
			problems = append(problems, string(p), r.outcomeJSON(r.outcome(p)))
		}
	}
	var questions jsonenc.List
	for _, q := range r.questions() {
		questions = append(questions, located(object{"setting", q.Setting}, placeOf(q)))
	}
	client := worst.Producer.Client()
	if worst.Producer.IsAbsent {
		client = worst.Consumer.Client()
	}
	return object{"client", string(client), "settings", settingsJSON(worst),
		"choices", r.choicesJSON(), "warnings", warningsJSON(append(r.caveats(), r.warnings()...)),
		"refused", orNull(r.Refused), "problems", problems, "questions", questions}
}

// settingsJSON leaves out the settings of the other group protocol. Programs rely on the field
// session.timeout.ms, so with the consumer protocol it has the timeout that the brokers set.
func settingsJSON(c judge.Case) (values object) {
	for _, k := range settings.Keys {
		v := c.Value(k.Name)
		if k.Name == settings.Session && c.Consumer.UsesConsumerProtocol() {
			v = c.Value(settings.GroupSession)
			if v.Source != settings.Unknown {
				v.Source = settings.Implied
			}
		} else if !k.AppliesTo(c.Consumer.Text(settings.GroupProtocol)) {
			continue
		}
		values = append(values, k.Name,
			located(object{"value", v.Text, "source", string(v.Source)}, v.Position))
	}
	return values
}

func warningsJSON(all []settings.Warning) (warnings jsonenc.List) {
	for _, w := range all {
		warnings = append(warnings,
			located(object{"message", w.Message, "setting", orNull(w.Setting)}, w.Position))
	}
	return warnings
}

func (r *report) choicesJSON() (choices object) {
	for _, c := range r.Choices {
		choices = append(choices, c.Name, object{"options", c.Options, "chosen", c.Chosen})
	}
	return choices
}

func (r *report) outcomeJSON(o *judge.Outcome) object {
	var causes jsonenc.List
	for _, at := range o.Lines {
		causes = append(causes, located(nil, at))
	}
	group := o.Group
	if group == judge.AsWritten { // so that a program which reads only the group does not pass it
		group = judge.Undecided
	}
	fields := object{"found", o.Found, "faults", o.Faults, "histories", o.Histories,
		"verdict", r.verdict(o.Verdict), "group", orNull(string(group)), "causes", causes,
		"asWritten", o.Group == judge.AsWritten}
	if !o.Found {
		return fields
	}
	f := o.Finding(r.Language)
	id, _ := r.need(o.Problem, f)
	fields = append(fields, "story", f.Story, "needs", orNull(id), "script", f.Script)
	if r.remedy == nil {
		return fields
	}
	after, wasSearched := r.remedy.After[o.Problem]
	if !wasSearched || judge.Needed(after) <= o.Faults {
		return append(fields, "remedy", nil)
	}
	set, cost := r.remedyAsFlags()
	return append(fields, "remedy", object{"set", set, "cost", cost, "histories", after.Histories})
}

func located(o object, at scan.Position) object {
	if at.Line == 0 {
		return o
	}
	return append(o, "file", at.File, "line", at.Line)
}

func orNull(text string) any {
	if text == "" {
		return nil
	}
	return text
}
