// Package judge judges a learner's program. It plays the program under every placement of a
// level's faults, then through a long outage, and then on other data. It reports the simplest
// history that misses the goal.
//
//	program   compiles and runs Starlark, and explains its errors
//	world     plays one history: the calls, the services and the faults
//	level     has each task and its goal
//	picture   describes what the page draws after each row of a history
//
// A verdict depends only on the level, the program and the language. Nothing here bounds time or
// memory, which Starlark's built-in functions can use freely: the host must be able to end a judge.
package judge

import (
	"cmp"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
	"kaenlog/engine/tool/workshop/internal/world"
)

// Verdict is the "verdict" of a report's JSON.
type Verdict string

// The verdicts.
const (
	Holds      Verdict = "holds"
	Fails      Verdict = "fails"
	Invalid    Verdict = "invalid"
	Unfinished Verdict = "unfinished"
)

// MaxHistories is the most histories that are played in one search.
const MaxHistories = 50_000

// Options are those of Judge. The zero value judges in English on one goroutine.
type Options struct {
	narration.Language
	Workers int

	// For tests.
	maxHistories    int // replaces MaxHistories
	triesEveryCrash bool
}

// Report is a verdict with its explanation.
type Report struct {
	narration.Language
	Level     *level.Level
	Verdict   Verdict
	Headline  string
	Details   []string
	Line      int // of an error in the program, or 0
	Histories int // of all searches together

	// Only if the program fails.
	Faults      []world.Fault
	IsOtherData bool
	History     []Row
	State       []string
}

// Judge tries to break a program.
func Judge(lv *level.Level, source []byte, o Options) *Report {
	e, invalid := compile(lv, source, o.Language)
	if invalid != nil {
		return invalid
	}
	t := newTrial(e, cmp.Or(o.maxHistories, MaxHistories))
	for _, s := range t.searches {
		s.Setup.ListsEveryCrash = o.triesEveryCrash
	}
	t.run(max(o.Workers, 1))
	return t.report()
}

// compile returns the entry for a program, or the report that says why it cannot run.
func compile(lv *level.Level, source []byte, l narration.Language) (entry, *Report) {
	p, mistake := program.Compile(source, lv.Setup.Scope(), l)
	if mistake != nil {
		r := &Report{Language: l, Level: lv}
		r.explainInvalid(mistake)
		return entry{}, r
	}
	return entry{level: lv, program: p}, nil
}

// report explains a trial that has ended.
func (t *trial) report() *Report {
	r := &Report{Language: t.program.Language, Level: t.level, Histories: t.played()}
	err := t.err
	switch {
	case err != nil:
	case t.shown.severity != level.None:
		err = r.explainFailure(t)
	case t.isCutShort():
		r.explainUnfinished(r.Say(
			"The program makes so many calls that the search stopped after {0} histories. "+
				"None of those broke it.",
			"โปรแกรมเรียกคำสั่งมากจนการค้นหาต้องหยุดหลังลองไป {0} แบบ ซึ่งยังไม่มีแบบไหนทำให้พัง", r.Histories))
	default:
		r.explainHolds(t.program.UsesSets())
	}
	if err != nil {
		r.explainUnfinished(r.Say("The judge could not run this program: {0}",
			"ตัวตรวจรันโปรแกรมนี้ไม่ได้: {0}", program.Printable(err.Error())))
	}
	return r
}

// Stopped returns the report for a judge that its host has ended.
func Stopped(lv *level.Level, l narration.Language, reason string) *Report {
	r := &Report{Language: l, Level: lv}
	r.explainUnfinished(reason)
	return r
}

func (r *Report) addDetail(en, th string, args ...any) {
	r.Details = append(r.Details, r.Say(en, th, args...))
}

func (r *Report) explainUnfinished(reason string) {
	r.Verdict = Unfinished
	r.Headline = r.Say("We could not finish the search.", "เราค้นหาได้ไม่ครบ")
	r.Details = []string{reason}
}

func (r *Report) explainInvalid(mistake *program.Error) {
	r.Verdict = Invalid
	r.Line = mistake.Line
	r.Headline = r.Say("The program cannot run.", "โปรแกรมรันไม่ได้")
	if r.Line > 0 {
		r.Headline = r.Say("The program cannot run, because of line {0}.",
			"โปรแกรมรันไม่ได้ เพราะติดที่บรรทัด {0}", r.Line)
	}
	r.Details = []string{mistake.Message}
}

func (r *Report) explainHolds(usesSets bool) {
	r.Verdict = Holds
	r.Headline = r.Say("We could not break it.", "เรายังหาทางทำให้พังไม่เจอ")
	outage := ""
	if r.Level.HasOutages() {
		outage = r.Say(" a long outage from each send or charge on,",
			" ลองให้ระบบล่มนานตั้งแต่การ send หรือ charge แต่ละครั้ง")
	}
	r.addDetail(
		"We tried {0} runs: every placement of up to {1:fault} with the task's data,{2} and other data "+
			"with up to 1 fault.",
		"เราลองไป {0} แบบ คือวาง fault ไม่เกิน {1} ครั้งครบทุกตำแหน่งกับข้อมูลในโจทย์{2} "+
			"และลองข้อมูลอีกชุดกับ fault ไม่เกิน 1 ครั้ง",
		r.Histories, r.Level.MaxFaults, outage)
	if usesSets {
		r.addDetail("That includes runs in which sets give their items in another order.",
			"ในนั้นรวมการรันที่ set คืนสมาชิกในลำดับอื่นด้วย")
	}
	r.addDetail("More faults, or data that we did not try, might still break it.",
		"ถ้า fault มากกว่านี้ หรือเจอข้อมูลที่เราไม่ได้ลอง ก็อาจยังพังได้")
}
