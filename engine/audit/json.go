package audit

import (
	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
	"kaenlog/engine/internal/text/jsonenc"
)

type object = jsonenc.Object

func (r *report) json() object {
	var values, problems object
	for _, k := range settings.Keys {
		v := r.Values[k.Name]
		values = append(values, k.Name,
			located(object{"value", v.Text, "source", string(v.Source)}, v.Position))
	}
	for _, v := range r.verdicts {
		problems = append(problems, string(v.Problem), r.verdictJSON(v))
	}
	return object{"client", string(r.Client), "settings", values, "choices", r.choicesJSON(),
		"warnings", r.warningsJSON(), "refused", orNull(r.Refused), "problems", problems}
}

func (r *report) warningsJSON() (warnings jsonenc.List) {
	for _, w := range r.warnings {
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

func (r *report) verdictJSON(v *search.Verdict) object {
	o := object{"found", v.Finding != nil, "faults", v.Faults, "histories", v.Histories,
		"verdict", r.verdict(v)}
	if v.Finding != nil {
		id, _ := r.need(v)
		o = append(o, "story", v.Finding.Story, "needs", orNull(id), "script", v.Finding.Script)
	}
	if remedy, wasSought := r.remedies[v.Problem]; remedy != nil {
		o = append(o, "remedy", object{"set", changesOf(remedy), "cost", remedy.Cost,
			"histories", remedy.Verdicts[0].Histories})
	} else if wasSought {
		o = append(o, "remedy", nil)
	}
	return o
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
