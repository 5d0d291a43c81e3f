package audit

import (
	"slices"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
	"kaenlog/engine/internal/text/jsonenc"
)

// mainSettings are shown even at their defaults.
var mainSettings = []string{settings.Acks, settings.Idempotence, settings.InFlight,
	settings.MinISR, settings.Reset}

// keyEvents are the kinds of story event on which a finding rests. One script may show several.
var keyEvents = map[search.Problem]string{search.Lost: "lost", search.Duplicated: "written-twice",
	search.Reordered: "reordered", search.Skipped: "skip", search.Repeated: "repeat",
	search.Unavailable: "fail"}

func (r *report) pageJSON(wanted []search.Problem) object {
	var keys, rows, ignored jsonenc.List
	for _, k := range r.Changeable() {
		v := r.Values[k.Name]
		keys = append(keys, object{"name", k.Name, "value", v.Text, "source", string(v.Source),
			"line", v.Line, "options", k.Choices(),
			"isMain", v.Source != settings.Default || slices.Contains(mainSettings, k.Name)})
	}
	for _, at := range r.Ignored {
		ignored = append(ignored, at.Line)
	}
	for i, p := range search.Problems {
		row := object{"id", string(p), "title", r.Language.Format(titles[p])}
		if r.verdicts != nil {
			row = append(row, r.outcome(r.verdicts[i])...)
		}
		rows = append(rows, row)
	}
	var progress any
	if t := r.due(wanted); t != nil {
		progress = object{"faults", t.Faults, "done", t.Done, "total", t.Total, "isRemedy", t != r.main}
	}
	return object{"client", string(r.Client), "isRecognised", r.Recognised, "settings", keys,
		"choices", r.choicesJSON(), "warnings", r.warningsJSON(), "ignored", ignored,
		"link", r.Properties(), "refused", r.Refused, "headline", r.headline(), "rows", rows,
		"progress", progress}
}

func (r *report) outcome(v *search.Verdict) object {
	o := object{"faults", v.Faults}
	if v.Finding != nil || r.main.isDone {
		o = append(o, "verdict", capitalised(r.verdict(v)))
	} else if v.Faults > 0 {
		o = append(o, "interim", capitalised(r.verdict(&search.Verdict{Problem: v.Problem,
			Faults: v.Faults, Histories: v.Completed})))
	}
	if f := v.Finding; f != nil {
		_, need := r.need(v)
		o = append(o, "finding", object{"story", strings.TrimSpace(f.Story + " " + need),
			"script", f.Script, "keyEvent", keyEvents[v.Problem], "losesData", isLoss(v.Problem)})
	}
	if remedy, wasSought := r.remedies[v.Problem]; remedy != nil {
		o = append(o, "remedy", object{"set", changesOf(remedy), "cost", remedy.Cost})
	} else if wasSought || v.Finding != nil && v.Problem == search.Repeated {
		o = append(o, "advice", r.noRemedy(v))
	}
	return o
}

func isLoss(p search.Problem) bool { return p == search.Lost || p == search.Skipped }

// headline answers whether data can be lost, or is "" while that is open.
func (r *report) headline() string {
	found, losesData := 0, false
	for _, v := range r.verdicts {
		if v.Finding != nil {
			found++
			losesData = losesData || isLoss(v.Problem)
		}
	}
	say := func(en, th string) string { return r.Language.Say(en, th, found, len(r.verdicts)) }
	switch {
	case losesData && r.main.isDone:
		return say("Yes. We found {0} of these {1} problems.", "หายได้ พบ {0} จาก {1} ปัญหานี้")
	case losesData:
		return say("Yes. We found {0} of these {1} problems so far.",
			"หายได้ ตอนนี้พบ {0} จาก {1} ปัญหา")
	case r.verdicts == nil || !r.main.isDone:
		return ""
	}
	return say("No loss found. We found {0} of these {1} problems.",
		"ไม่พบกรณีที่ข้อมูลหาย พบ {0} จาก {1} ปัญหานี้")
}

func capitalised(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(string(first)) + text[size:]
}
