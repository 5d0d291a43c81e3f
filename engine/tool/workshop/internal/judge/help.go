package judge

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
)

// Catalogue lists the levels.
type Catalogue struct{ narration.Language }

// Text returns the list for a terminal.
func (c Catalogue) Text() string {
	var lines []string
	for _, track := range level.Tracks {
		lines = append(lines, c.Format(track.Title))
		for _, lv := range track.Levels {
			lines = append(lines, fmt.Sprintf("  %-12s %s", lv.Name, c.Format(lv.Title)))
		}
		lines = append(lines, "")
	}
	lines = append(lines,
		c.Say("Save a level's program, watch the engine break it, and then fix it:",
			"บันทึกโปรแกรมของด่าน ดูว่า engine ทำให้พังอย่างไร แล้วลงมือแก้:"),
		c.Say("  klog workshop produce > produce.star",
			"  klog workshop produce --lang th > produce.star"),
		c.Say("  klog workshop produce produce.star", "  klog workshop produce produce.star --lang th"))
	return strings.Join(lines, "\n") + "\n"
}

// JSON returns the list for a program.
func (c Catalogue) JSON() jsonenc.Object {
	var levels jsonenc.List
	for _, track := range level.Tracks {
		for _, lv := range track.Levels {
			levels = append(levels,
				jsonenc.Object{"level", lv.Name, "track", track.Name, "title", c.Format(lv.Title)})
		}
	}
	return jsonenc.Object{"levels", levels, "text", c.Text()}
}

// Task is all that somebody needs to know to solve a level.
type Task struct {
	narration.Language
	Level *level.Level
}

// Text returns the starting program, after the task and the calls as comments.
func (t Task) Text() string {
	lv := t.Level
	sections := [][]string{
		{lv.Name + ": " + t.Format(lv.Title)},
		wrap(t.Format(lv.Task), ""),
		wrap(t.Say("Goal: ", "เป้าหมาย: ")+t.wholeGoal(), ""),
		t.faultLines(),
		t.callLines(),
		wrap(strings.Join(t.rules(), "\n"), ""),
		{t.Say("Try to break it: klog workshop {0} FILE",
			"ลองทำให้พัง: klog workshop {0} FILE --lang th", lv.Name)},
	}
	var comments []string
	for _, lines := range sections {
		comments = append(comments, "# "+strings.Join(lines, "\n# "))
	}
	return strings.Join(comments, "\n#\n") + "\n\n" + lv.Start
}

func (t Task) wholeGoal() string { return t.Format(t.Level.Goal) + " " + t.proviso() }

// proviso returns what follows the goal.
func (t Task) proviso() string {
	otherData := t.Say("We also try your program on other data.",
		"เราจะลองโปรแกรมของคุณกับข้อมูลอีกชุดด้วย")
	return strings.TrimSpace(t.Format(t.Level.Proviso) + " " + otherData)
}

func (t Task) faultLines() []string {
	lines := []string{t.Say("What can go wrong, with up to {0:fault} in a run:",
		"fault ที่เกิดได้ ไม่เกิน {0} ครั้งต่อการรัน:", t.Level.MaxFaults)}
	for _, kind := range t.Level.FaultKinds() {
		item := wrap(t.Format(kind.Rule()), "    ")
		item[0] = "  - " + strings.TrimSpace(item[0])
		lines = append(lines, item...)
	}
	return lines
}

func (t Task) callLines() []string {
	lines := []string{t.Say("What you can call:", "คำสั่งที่เรียกได้:")}
	for _, call := range t.Level.Setup.Calls() {
		lines = append(lines, "  "+call.Signature())
		lines = append(lines, wrap(t.Format(call.Help), "      ")...)
	}
	return lines
}

// rules returns what neither the calls nor the faults say.
func (t Task) rules() []string { return append(t.orderRules(), t.languageRule()) }

func (t Task) orderRules() []string {
	setup := &t.Level.Setup
	if setup.Orders == nil {
		return nil
	}
	source := "consumer.poll()"
	if setup.Has("shop") {
		source = "shop.receive()"
	}
	rules := []string{
		t.Say("An order has .id, .customer and .price.", "order มี .id, .customer และ .price"),
		t.Say(
			"A run ends at the third empty {0} in a row if the goal is met, and otherwise at the {1}th. "+
				"The count starts again when the program changes something outside itself.",
			"การรันจะจบเมื่อ {0} ไม่ได้อะไรสามครั้งติดกันและได้ตามเป้าหมายแล้ว ถ้ายังไม่ได้ เราจะรอถึงครั้งที่ {1} "+
				"และเริ่มนับใหม่ทุกครั้งที่โปรแกรมเปลี่ยนข้อมูลภายนอก", source, world.MaxEmptyPolls),
	}
	if setup.Has("consumer") {
		rules = append(rules, t.commitRules())
	}
	return rules
}

// commitRules returns those of the rules on commits that the level's faults and calls can break.
func (t Task) commitRules() string {
	setup := &t.Level.Setup
	rules := []string{t.Say("After a fault, the last commit must not be lower than an earlier one.",
		"เมื่อเกิด fault แล้ว commit ครั้งสุดท้ายต้องไม่ต่ำกว่าครั้งก่อน ๆ")}
	if slices.Contains(setup.Faults, world.Freeze) {
		rules = append(rules, t.Say("A run with a freeze is exempt.", "ยกเว้นการรันที่โปรแกรมค้าง"))
	}
	if t.Level.HasOutages() || slices.Contains(setup.Faults, world.Overtake) {
		rules = append(rules, t.Say(
			"Without a crash or exit(), it must be the offset after the last record.",
			"ถ้าไม่มี crash หรือ exit() ค่านั้นต้องเป็น offset ถัดจาก record สุดท้าย"))
	}
	if setup.Has("kitchen") || setup.Has("cooks") {
		rules = append(rules, t.Say("Do not cook an order again once a commit has passed it.",
			"และห้ามทำ order ที่ commit ผ่านไปแล้วซ้ำอีก"))
	}
	return strings.Join(rules, " ")
}

func (t Task) languageRule() string {
	return t.Say(
		"The language is Starlark: like Python, but without import, class, try, global or recursion. "+
			"print() writes into a failure's history.",
		"ภาษาที่ใช้คือ Starlark ซึ่งคล้าย Python แต่ไม่มี import, class, try, global และ recursion "+
			"ส่วนข้อความจาก print() จะแสดงในลำดับเหตุการณ์ตอนโปรแกรมพัง")
}

// JSON returns the parts of the task separately.
func (t Task) JSON() jsonenc.Object {
	lv := t.Level
	var faults, calls jsonenc.List
	for _, kind := range lv.FaultKinds() {
		faults = append(faults, jsonenc.Object{"kind", string(kind), "text", t.Format(kind.Rule())})
	}
	for _, call := range lv.Setup.Calls() {
		calls = append(calls, jsonenc.Object{"signature", call.Signature(), "text", t.Format(call.Help)})
	}
	return jsonenc.Object{
		"level", lv.Name,
		"title", t.Format(lv.Title),
		"task", t.Format(lv.Task),
		"goal", t.wholeGoal(),
		"maxFaults", lv.MaxFaults,
		"faultRules", faults,
		"calls", calls,
		"rules", t.rules(),
		"program", lv.Start,
		"text", t.Text(),
	}
}

// wrap breaks a text at spaces, and indents each line. A short line stays as it is.
func wrap(text, indent string) (lines []string) {
	const columns = 96
	for paragraph := range strings.SplitSeq(text, "\n") {
		words := strings.Split(paragraph, " ")
		line := indent + words[0]
		for _, word := range words[1:] {
			if textfmt.Width(line+" "+word) > columns {
				lines = append(lines, line)
				line = indent + word
			} else {
				line += " " + word
			}
		}
		lines = append(lines, line)
	}
	return lines
}
