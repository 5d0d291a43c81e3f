package audit

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"

	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/engine/tool/cli"
)

const textWidth = 100

// printer writes the report for a terminal: the answer first, and then what it rests on.
type printer struct {
	*report
	strings.Builder
}

func (r *report) text() string {
	p := &printer{report: r}
	p.paragraph("", r.Language.Say("Can these settings lose data? {0}",
		"setting ชุดนี้ทำให้ข้อมูลหายได้ไหม: {0}", r.headline()))
	p.paragraph("", r.advice())
	p.writeWarnings(p.caveats())
	p.writeFix()
	p.writeUndecided()
	p.writeAsWritten()
	p.writeCareful()
	p.writeBounds()
	if warnings := r.warnings(); len(warnings) > 0 {
		p.heading("Warnings", "คำเตือน")
		p.writeWarnings(warnings)
	}
	p.writeVerdicts()
	p.writeSettings()
	return p.String()
}

func (p *printer) heading(en, th string) { p.WriteString("\n" + p.Language.Say(en, th) + "\n") }

// paragraph wraps a text at its spaces. It may have a file's name, and so any character.
func (p *printer) paragraph(indent, text string) {
	line := ""
	for word := range strings.FieldsSeq(cli.OneLine(text)) {
		if line != "" && textfmt.Width(indent+line+" "+word) > textWidth {
			p.WriteString(indent + line + "\n")
			line = ""
		}
		line = strings.TrimPrefix(line+" "+word, " ")
	}
	if line != "" {
		p.WriteString(indent + line + "\n")
	}
}

func (p *printer) at(text string, lines ...scan.Position) string {
	if where := p.where(lines...); where != "" {
		return where + ": " + text
	}
	return text
}

func (p *printer) titled(o *judge.Outcome) string {
	return p.title(o.Problem) + " (" + string(o.Problem) + ")"
}

func (p *printer) writeFix() {
	for i, o := range p.group(judge.Fix) {
		if i == 0 {
			p.heading("Fix this", "ควรแก้")
		}
		p.paragraph("  ", p.titled(o))
		p.paragraph("    ", p.at(p.detail(o), o.Lines...))
	}
	if !p.hasRemedy() {
		return
	}
	p.WriteString("\n" + p.remedyTitle() + "\n")
	for _, e := range p.edits() {
		p.paragraph("  ", e.place)
		if e.Remove != "" {
			p.WriteString("    - " + e.Remove + "\n")
		}
		if e.Add != "" {
			p.WriteString("    + " + e.Add + "\n")
		}
		p.paragraph("    ", e.Instruction)
	}
	p.paragraph("  ", p.Language.Say("The cost: {0}", "สิ่งที่ต้องแลก: {0}", p.costOf(p.changes())))
	p.paragraph("  ", p.remedyNote())
}

func (p *printer) writeUndecided() {
	var ids []string
	for _, o := range p.group(judge.Undecided) {
		ids = append(ids, string(o.Problem))
	}
	asked, heading := p.questions(), p.Language.Say("We cannot tell", "ยังบอกไม่ได้")
	if ids != nil {
		heading += " (" + strings.Join(ids, ", ") + ")"
	} else if len(asked) == 0 {
		return
	}
	p.WriteString("\n" + heading + "\n")
	for _, q := range asked {
		p.writeQuestion(q)
	}
	for _, o := range p.group(judge.Undecided) {
		if o.ShortRetries != nil {
			p.paragraph("  ", p.at(p.doubt(o), o.ShortRetries.Causes(settings.Retries)...))
		}
	}
}

// placeholderFor names the values of a setting that is ours, since no client's manual has them.
func (p *printer) placeholderFor(setting string) string {
	if setting != settings.Commits {
		return "VALUE"
	}
	return p.Language.Say("{0} or {1}", "{0} หรือ {1}", settings.AfterWork, settings.BeforeWork)
}

func (p *printer) writeQuestion(q judge.Question) {
	title, line := p.questionTitle(q), placeOf(q)
	if possibleValue(q).Text == "" {
		title += p.Language.Say(" Answer with --assume {0}={1}", " ตอบด้วย --assume {0}={1}",
			q.Setting, p.placeholderFor(q.Setting))
	}
	p.paragraph("  ", title)
	if quote := p.Quote(line, q.Setting); quote != "" {
		p.paragraph("    ", p.at(quote, line))
		p.paragraph("    ", p.questionDetail(q))
	} else {
		p.paragraph("    ", p.at(p.questionDetail(q), line))
	}
}

func (p *printer) writeAsWritten() {
	outcomes := p.group(judge.AsWritten)
	if outcomes == nil {
		return
	}
	var ids []string
	for _, o := range outcomes {
		ids = append(ids, string(o.Problem))
	}
	p.WriteString("\n" + p.Language.Say("Safe as written ({0})", "ปลอดภัยตามที่เขียนไว้ ({0})",
		strings.Join(ids, ", ")) + "\n")
	for _, text := range p.realAnswer() {
		p.paragraph("  ", text)
	}
	p.paragraph("  ", p.Language.Say("If you know that these values are in effect, confirm them:",
		"ถ้าแน่ใจว่าค่าเหล่านี้มีผลจริง ให้ยืนยันด้วย flag ต่อไปนี้"))
	for _, o := range outcomes {
		flags := strings.Join(settings.Confirmations(o.Written), " --assume ")
		p.WriteString("    " + string(o.Problem) + ": --assume " + flags + "\n")
	}
}

func (p *printer) writeCareful() {
	for i, o := range p.group(judge.Careful) {
		if i == 0 {
			p.heading("Also true of careful settings", "setting ที่รอบคอบก็เจอเหมือนกัน")
		}
		p.paragraph("  ", p.titled(o))
		p.paragraph("    ", p.Language.Say("{0} Lesson: en/{1}.html", "{0} บทเรียน: {1}.html",
			p.detail(o), problems[o.Problem].lesson))
	}
}

func (p *printer) writeBounds() {
	if p.outcomes == nil {
		return
	}
	p.WriteString("\n")
	for _, part := range p.Parts {
		p.paragraph("", p.absence(part))
	}
	p.paragraph("", p.bounds())
}

func (p *printer) writeWarnings(warnings []settings.Warning) {
	for _, g := range grouped(warnings) {
		p.WriteString("  " + cli.OneLine(p.at(g.message, g.lines...)) + "\n")
	}
}

func (p *printer) writeVerdicts() {
	for i, o := range p.outcomes {
		if i == 0 {
			p.heading("What we tried, with scripts for klog play", "สิ่งที่ลอง พร้อม script สำหรับ klog play")
		}
		v := shownVerdict(o)
		verdict := p.verdict(v)
		if o.Group == judge.Undecided {
			verdict = p.Language.Say("we cannot tell. With our guesses: {0}",
				"ยังบอกไม่ได้ ผลตามที่เราเดา: {0}", verdict)
		} else if o.Group == judge.AsWritten {
			verdict = p.Language.Say("as written, {0}", "ตามที่เขียนไว้ {0}", verdict)
		} else if !judge.IsPasted(p.Settings, o.Problem) {
			verdict = p.Language.Say("{0}, if the assumed values are right",
				"{0} ถ้าค่าที่สมมติไว้ถูกต้อง", verdict)
		}
		p.WriteString("  " + p.titled(o) + ": " + verdict + "\n")
		if !v.Found {
			continue
		}
		f := v.Finding(p.Language)
		p.paragraph("  ", p.story(o.Problem, f))
		p.WriteString("\n")
		for line := range strings.Lines(f.Script) {
			p.WriteString("    " + line)
		}
		p.WriteString("\n")
	}
}

var thaiSources = map[settings.Source]string{settings.FromFlag: "กำหนดเอง",
	settings.Default: "ค่า default", settings.Implied: "เป็นผลจากค่าอื่น", settings.Assumed: "สมมติ"}

func (p *printer) writeSettings() {
	for _, part := range p.Parts {
		isAssumed := part.Side == scan.Topic && p.outcomes != nil
		if part.IsAbsent && !isAssumed {
			continue
		}
		p.WriteString("\n")
		p.paragraph("", p.describe(part))
		table := tabwriter.NewWriter(p, 0, 0, 2, ' ', 0)
		for _, k := range p.ShownKeys(part) {
			v := part.Values[k.Name]
			source := cmp.Or(p.where(v.Position), p.Language.Say(string(v.Source), thaiSources[v.Source]))
			if v.Source == settings.FromFlag { // an assumption keeps the line that it stands in for
				source = p.at(p.Language.Say(string(v.Source), thaiSources[v.Source]), v.Position)
			} else if part.IsOpen(k.Name) {
				source = p.at(p.Language.Say("unknown, assumed to be {0}", "ไม่รู้ค่า จึงสมมติเป็น {0}", v.Text),
					v.Position)
				v.Text = "?"
			}
			fmt.Fprintf(table, "  %s\t%s\t%s\n", k.Name, v.Text, cli.OneLine(source))
		}
		table.Flush()
	}
}
