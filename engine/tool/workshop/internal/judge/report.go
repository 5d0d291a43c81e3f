package judge

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
)

// Text returns the report for a terminal.
func (r *Report) Text() string {
	// A detail may end in code, so it is not wrapped.
	lines := append([]string{r.Headline}, r.Details...)
	switch r.Verdict {
	case Fails:
		lines = append(lines, "", r.Say("What happened:", "ลำดับเหตุการณ์:"))
		lines = append(lines, r.historyLines()...)
		lines = append(lines, "", r.Say("At the end:", "สถานะตอนจบ:"))
		for _, line := range r.State {
			lines = append(lines, "  "+line)
		}
	case Holds:
		lines = append(lines, r.debriefLines()...)
	}
	return strings.Join(lines, "\n") + "\n"
}

// historyLines marks each fault and error in the margin.
func (r *Report) historyLines() []string {
	table := textfmt.Table{Align: "lll"}
	for _, e := range r.History {
		place, text := "", e.Text
		if e.Line > 0 {
			place = r.Say("line {0}", "บรรทัด {0}", e.Line)
		}
		if e.IsSecondCopy {
			text = r.Say("[second copy] ", "[ตัวที่สอง] ") + text
		}
		table.Add(place, e.Call, text)
	}
	lines := slices.Collect(table.Lines())
	for i, e := range r.History {
		if e.Kind == world.FaultEvent || e.Kind == world.ErrorEvent {
			lines[i] = "!" + lines[i][1:]
		}
	}
	return lines
}

func (r *Report) debriefLines() (lines []string) {
	paragraphs := append([]string{r.Format(r.Level.Lesson)}, r.Level.AtWorkParagraphs(r.Language)...)
	for _, paragraph := range paragraphs {
		lines = append(lines, "")
		lines = append(lines, wrap(paragraph, "")...)
	}
	if r.Level.EngineFile != "" {
		lines = append(lines, "", r.Say("Our engine's Go for this job is in {0}.",
			"code Go ที่ทำหน้าที่นี้ใน engine ของเราอยู่ที่ {0}", r.Level.EngineFile))
	}
	levels := level.All()
	if next := slices.Index(levels, r.Level) + 1; next < len(levels) {
		lines = append(lines, "", r.Say("Next: klog workshop {0}",
			"ด่านถัดไป: klog workshop {0} --lang th", levels[next].Name))
	}
	return lines
}

// JSON returns the report for a program. Every verdict has all the fields.
func (r *Report) JSON() jsonenc.Object {
	kinds := jsonenc.List{}
	for _, fault := range r.Faults {
		kinds = append(kinds, string(fault.Kind))
	}
	rows := jsonenc.List{}
	for _, row := range r.History {
		rows = append(rows, rowJSON(row))
	}
	return jsonenc.Object{
		"level", r.Level.Name,
		"verdict", string(r.Verdict),
		"headline", r.Headline,
		"details", r.Details,
		"line", orNull(r.Line),
		"histories", r.Histories,
		"maxFaults", r.Level.MaxFaults,
		"faults", len(r.Faults),
		"faultKinds", kinds,
		"otherData", r.IsOtherData,
		"history", rows,
		"state", r.State,
		"text", r.Text(),
	}
}

func rowJSON(row Row) jsonenc.Object {
	return jsonenc.Object{
		"kind", string(row.Kind),
		"line", orNull(row.Line),
		"call", orNull(row.Call),
		"result", orNull(row.Result),
		"secondCopy", row.IsSecondCopy,
		"text", row.Text,
	}
}

func orNull[T comparable](value T) any {
	var zero T
	if value == zero {
		return nil
	}
	return value
}
