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
	var link []string
	if r.Refused == "" { // a refused value is not kept, so a link would get other verdicts
		link = r.Properties()
	}
	var progress any
	if t := r.due(wanted); t != nil {
		progress = object{"faults", t.Faults, "done", t.Done, "total", t.Total, "isRemedy", t != r.main}
	}
	return object{"client", string(r.Client), "isRecognised", r.Recognised, "settings", keys,
		"choices", r.choicesJSON(), "warnings", r.warningsJSON(), "ignored", ignored,
		"link", link, "refused", r.Refused, "headline", r.headline(), "rows", rows,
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
			"script", f.Script, "keyEvent", keyEvents[v.Problem],
			"losesData", v.Problem == search.Lost || v.Problem == search.Skipped})
	}
	if remedy, wasSought := r.remedies[v.Problem]; remedy != nil {
		o = append(o, "remedy", object{"set", changesOf(remedy), "cost", remedy.Cost})
	} else if wasSought || v.Finding != nil && v.Problem == search.Repeated {
		o = append(o, "advice", r.noRemedy(v))
	}
	return o
}

// headline answers whether data can be lost, or is "" while that is open.
func (r *report) headline() string {
	var found []search.Problem
	for _, v := range r.verdicts {
		if v.Finding != nil {
			found = append(found, v.Problem)
		}
	}
	say := func(en, th string) string { return r.Language.Say(en, th, len(found), len(r.verdicts)) }
	count := say("We found {0} of these {1} problems.", "พบ {0} จาก {1} ปัญหา")
	isOpen := r.verdicts == nil || !r.main.isDone
	if isOpen {
		count = say("{0} of {1} problems so far.", "ตอนนี้พบ {0} จาก {1} ปัญหา")
	}
	switch {
	case slices.Contains(found, search.Lost):
		return say("Yes. ", "ข้อมูลหายได้: ") + count
	case slices.Contains(found, search.Skipped):
		return say("Yes, in the consumer. ", "ข้อมูลหายได้ที่ฝั่ง consumer: ") + count
	case isOpen:
		return ""
	}
	return say("No loss found. ", "ไม่พบกรณีที่ข้อมูลหาย: ") + count
}

func capitalised(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(string(first)) + text[size:]
}
