package audit

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// pageJSON returns the fields of site/pages/audit/answer.d.ts, apart from those about progress.
func (r *report) pageJSON() object {
	var parts, asked jsonenc.List
	for _, p := range r.Parts {
		if r.canSearch() || r.Refused != "" {
			parts = append(parts, r.partJSON(p))
		}
	}
	for _, q := range r.questions() {
		asked = append(asked, r.questionJSON(q))
	}
	link, client := r.Link()
	if r.Refused != "" { // a refused value is not kept, so a link would get other verdicts
		link = nil
	}
	return object{"headline", r.headline(), "advice", r.advice(), "bounds", r.bounds(),
		"fix", r.groupJSON(judge.Fix), "remedy", r.remedyJSON(),
		"undecided", r.groupJSON(judge.Undecided), "questions", asked,
		"asWritten", r.asWrittenJSON(),
		"careful", r.groupJSON(judge.Careful), "parts", parts, "choices", r.choicesJSON(),
		"caveats", groupedJSON(r.caveats()), "warnings", groupedJSON(r.pageWarnings()),
		"marks", r.marksJSON(), "link", link, "client", string(client)}
}

func (r *report) groupJSON(g judge.Group) (all jsonenc.List) {
	for _, o := range r.group(g) {
		var finding any
		if g != judge.Undecided {
			f := shownVerdict(o).Finding(r.Language)
			finding = object{"story", r.story(o.Problem, f), "script", f.Script,
				"keyEvent", problems[o.Problem].keyEvent}
		}
		all = append(all, object{"id", string(o.Problem), "title", r.title(o.Problem),
			"detail", r.detail(o), "lines", linesJSON(o.Lines), "lesson", problems[o.Problem].lesson,
			"doubt", r.doubt(o), "finding", finding})
	}
	return all
}

// asWrittenJSON is null while a loss may still be found, and beside one, where "safe" would
// mislead.
func (r *report) asWrittenJSON() any {
	isLossFound := r.outcome(search.Lost).Group == judge.Fix ||
		r.outcome(search.Skipped).Group == judge.Fix
	if !r.isFinal || isLossFound || r.group(judge.AsWritten) == nil {
		return nil
	}
	var titles []string
	for _, o := range r.group(judge.AsWritten) {
		titles = append(titles, r.title(o.Problem))
	}
	return object{"advice", r.realAnswer(), "problems", titles}
}

func linesJSON(all []scan.Position) (lines jsonenc.List) {
	for _, at := range all[:min(len(all), maxNamed)] {
		lines = append(lines, at.Line)
	}
	return lines
}

func groupedJSON(warnings []settings.Warning) (all jsonenc.List) {
	for _, g := range grouped(warnings) {
		all = append(all, object{"message", g.message, "lines", linesJSON(g.lines)})
	}
	return all
}

func (r *report) remedyJSON() any {
	if !r.hasRemedy() {
		return nil
	}
	var edits jsonenc.List
	for _, e := range r.edits() {
		edits = append(edits, object{"place", e.place, "remove", e.Remove, "add", e.Add,
			"instruction", e.Instruction})
	}
	var request object
	for _, measure := range r.remedy.Measures {
		request = append(request, tryPrefix+measure, "true")
	}
	changes := r.changes()
	if r.includesCommitOrder() {
		if !slices.Contains(r.remedy.Measures, settings.Commits) {
			request = append(request, tryPrefix+settings.Commits, "true")
		}
		changes[settings.Commits] = settings.AfterWork
	}
	return object{"title", r.remedyTitle(), "edits", edits, "cost", r.costOf(r.changes()),
		"note", r.remedyNote(), "request", request, "summary", strings.Join(asPairs(changes), ", ")}
}

func (r *report) questionJSON(q judge.Question) object {
	var answers jsonenc.List
	for _, value := range questions[q.Setting].answers {
		accepts := func(p *settings.Part) bool { return p.CanAssume(q.Setting, value) }
		if !slices.ContainsFunc(q.Parts, accepts) {
			continue
		}
		label := value
		if q.Setting == settings.Retries || q.Setting == settings.Commits {
			label = r.plainValue(q.Setting, value)
		}
		answers = append(answers, object{"label", label, "summary", q.Setting + "=" + value,
			"request", object{assumePrefix + q.Setting, value}})
	}
	return object{"setting", q.Setting, "title", r.questionTitle(q), "detail", r.questionDetail(q),
		"line", placeOf(q).Line, "answers", answers, "help", r.questionHelp(q)}
}

func (r *report) partJSON(p *settings.Part) object {
	var all jsonenc.List
	for _, k := range r.ShownKeys(p) {
		v := p.Values[k.Name]
		label, isMain := mainSettings[k.Name]
		if k.Name == settings.Async {
			label = message{"Async", "Async"}
		} else if !isMain {
			label = message{k.Name, k.Name}
		}
		display := r.plainValue(k.Name, v.Text)
		if p.IsOpen(k.Name) {
			display, v.Source = r.Language.Say("unknown", "ไม่รู้ค่า"), settings.Unknown
		}
		if p.CanSet(k.Name) {
			all = append(all, object{"name", k.Name, "value", v.Text, "label", r.Language.Format(label),
				"display", display, "source", string(v.Source), "line", v.Line, "options", k.Choices(),
				"isMain", isMain || v.Line > 0 || v.Source == settings.FromFlag})
		}
	}
	return object{"side", string(p.Side), "name", r.nameOf(p.Equal), "line", p.Line,
		"absent", r.absence(p), "settings", all}
}

// pageWarnings leaves out those that only repeat a row which says "unknown".
func (r *report) pageWarnings() []settings.Warning {
	return slices.DeleteFunc(r.warnings(), func(w settings.Warning) bool {
		return w.Message == r.Language.Format(settings.ValueIsUnknown, w.Setting)
	})
}

// marksJSON gives each line the most urgent kind that applies to it.
func (r *report) marksJSON() (marks jsonenc.List) {
	kinds := map[int]string{}
	for _, first := range r.Parts {
		for _, p := range first.Equal {
			for _, at := range p.Lines() {
				kinds[at.Line] = "read"
			}
		}
	}
	for _, w := range append(r.caveats(), r.warnings()...) {
		kinds[w.Line] = "warning"
	}
	for _, q := range r.questions() {
		kinds[placeOf(q).Line] = "question"
	}
	for _, o := range r.group(judge.Fix) {
		for _, at := range o.Lines {
			kinds[at.Line] = "fix"
		}
	}
	delete(kinds, 0)
	for _, line := range slices.Sorted(maps.Keys(kinds)) {
		marks = append(marks, object{"line", line, "kind", kinds[line]})
	}
	return marks
}
