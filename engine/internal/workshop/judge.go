// Package workshop judges a learner's program. It plays the program under every placement of a
// level's faults, and reports the simplest history that misses the goal.
//
//	program   compiles and runs Starlark, and explains its errors
//	world     plays one history: the calls, the services and the faults
//	level     has each task and its goal
//
// A verdict depends only on the level, the program and the language. Nothing here bounds time or
// memory, which Starlark's built-in functions can use freely: the host must be able to end a judge.
package workshop

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/workshop/level"
	"kaenlog/engine/internal/workshop/program"
	"kaenlog/engine/internal/workshop/world"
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

// MaxHistories is the most histories that are played for one program.
const MaxHistories = 50_000

// Options are those of Judge. The zero value judges in English on one goroutine.
type Options struct {
	narration.Language
	Workers int

	maxHistories int // replaces MaxHistories in tests
}

// Report is a verdict with its explanation.
type Report struct {
	narration.Language
	Level     *level.Level
	Verdict   Verdict
	Headline  string
	Details   []string
	Line      int // of an error in the program, or 0
	Histories int // that were searched

	// Only if the program fails.
	Faults  []world.Fault
	History []world.Event
	State   []string
}

// Judge tries to break a program.
func Judge(lv *level.Level, source []byte, o Options) *Report {
	r := &Report{Language: o.Language, Level: lv}
	p, mistake := program.Compile(source, lv.Setup.Scope(), o.Language)
	if mistake != nil {
		r.explainInvalid(mistake)
		return r
	}
	s := &search{
		level:   lv,
		program: p,
		workers: max(o.Workers, 1),
		limit:   cmp.Or(o.maxHistories, MaxHistories),
	}
	err := s.run()
	r.Histories = s.played
	switch {
	case err != nil:
	case s.shown.severity != level.None:
		err = r.explainFailure(s)
	case s.isCutShort:
		r.explainUnfinished(r.Say(
			"The program makes so many calls that the search stopped after {0} histories. "+
				"None of those broke it.",
			"โปรแกรมเรียกคำสั่งมากจนการค้นหาต้องหยุดหลังลองไป {0} แบบ ซึ่งยังไม่มีแบบไหนทำให้พัง", s.played))
	default:
		r.explainHolds()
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

func (r *Report) explainHolds() {
	r.Verdict = Holds
	r.Headline = r.Say("We could not break it.", "เราทำให้พังไม่ได้")
	r.addDetail("We tried {0} histories: every placement of up to {1:fault}, with this level's data.",
		"เราลองไป {0} แบบ ครบทุกตำแหน่งของ fault ไม่เกิน {1} ครั้ง กับข้อมูลของด่านนี้",
		r.Histories, r.Level.MaxFaults)
	r.addDetail("More faults or other data might still break it.",
		"ถ้า fault มากกว่านี้ หรือข้อมูลต่างไป ก็อาจยังพังได้")
}

func (r *Report) explainFailure(s *search) error {
	run, err := world.Replay(&r.Level.Setup, s.program, s.shown.faults)
	if err != nil {
		return err
	}
	r.Verdict = Fails
	r.Faults = run.Faults
	r.History = shorten(run)
	r.State = run.State()

	problem := r.Level.Check(run)
	switch run.Ending {
	case world.Failed:
		r.Line = run.Stop.Line
		r.Headline = r.Say("The program stops with an error on line {0}.",
			"โปรแกรมหยุดเพราะ error ที่บรรทัด {0}", r.Line)
		r.Details = []string{run.Stop.Message}
	case world.Stuck:
		r.explainStuck(run, problem)
	default:
		r.Headline = problem.Headline
		if problem.Detail != "" {
			r.Details = []string{problem.Detail}
		}
	}
	r.nameFaults(run.FaultPhrases())
	if s.shown.severity == level.Strict {
		r.explainStrictness(s)
	}
	return nil
}

func (r *Report) explainStuck(run *world.Run, problem level.Problem) {
	r.Headline = r.Say("The program makes no progress.", "โปรแกรมวนอยู่กับที่")
	switch {
	case problem.Severity == level.Damage:
		r.Headline = problem.Headline
		r.addDetail("The program also makes no progress.", "นอกจากนี้โปรแกรมยังวนอยู่กับที่")
	case problem.Severity != level.None:
		r.Details = []string{problem.Headline}
	}
	switch {
	case run.Calls >= world.MaxCalls:
		r.addDetail("After {0} calls, it still keeps repeating: {1}.",
			"เรียกคำสั่งไป {0} ครั้งแล้ว ก็ยังวนเรียก {1}", world.MaxCalls, r.repeatedCalls(run))
	case run.Stop.LoopLine > 0:
		r.addDetail("After {0} steps, it still keeps repeating the loop on line {1}.",
			"ทำไป {0} step แล้ว ก็ยังวนอยู่ใน loop ที่บรรทัด {1}", world.MaxSteps, run.Stop.LoopLine)
	default:
		r.addDetail("After {0} steps, it is still running line {1}.",
			"ทำไป {0} step แล้ว ก็ยังรันบรรทัด {1} อยู่", world.MaxSteps, run.Stop.Line)
	}
}

// repeatedCalls lists the calls in the last quarter of a history, by line.
func (r *Report) repeatedCalls(run *world.Run) string {
	late := slices.Clone(run.Events[len(run.Events)*3/4:])
	slices.SortStableFunc(late, func(a, b world.Event) int { return a.Line - b.Line })
	var calls world.List[string]
	for _, e := range late {
		call := r.Say("{0} on line {1}", "{0} ที่บรรทัด {1}", e.Call, e.Line)
		if e.Kind == world.CallEvent && !slices.Contains(calls, call) {
			calls = append(calls, call)
		}
	}
	return calls.String()
}

func (r *Report) nameFaults(phrases []string) {
	if len(phrases) == 0 {
		r.addDetail("This happens without any fault.", "เกิดขึ้นได้โดยไม่ต้องมี fault เลย")
		return
	}
	r.addDetail("It takes {0:fault}: {1}.", "ใช้ fault {0} ครั้ง: {1}",
		len(phrases), strings.Join(phrases, r.Say(", and then ", " จากนั้น ")))
}

// explainStrictness calls a design valid only if a whole search has found nothing worse.
func (r *Report) explainStrictness(s *search) {
	switch {
	case s.worst > level.Strict:
		r.addDetail(
			"With more faults it also fails in another way, which we will show once this is fixed.",
			"ถ้า fault มากกว่านี้ยังพังแบบอื่นได้อีก ซึ่งจะแสดงให้ดูเมื่อแก้ข้อนี้แล้ว")
	case !s.isCutShort:
		r.addDetail(
			"We found no other failure, so this design is valid in Kafka. This level asks for more.",
			"เราไม่พบปัญหาอื่น การออกแบบนี้จึงใช้กับ Kafka ได้ เพียงแต่ด่านนี้ขอมากกว่านั้น")
	}
}
