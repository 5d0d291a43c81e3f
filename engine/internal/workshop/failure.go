package workshop

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/workshop/level"
	"kaenlog/engine/internal/workshop/program"
	"kaenlog/engine/internal/workshop/world"
)

// explainFailure replays the history that the search has chosen. It names what went wrong, and then
// the faults.
func (r *Report) explainFailure(s *search) error {
	run, err := s.replay(s.shown.faults)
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
	r.hintAtMissingCalls(run, s.program)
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
	case run.ExitLine > 0:
		r.addDetail(
			"It keeps repeating exit() on line {0}, which starts it again. "+
				"To stop for good, a program must reach its end.",
			"โปรแกรมวนเรียก exit() ที่บรรทัด {0} ซึ่งทำให้เริ่มใหม่ทุกครั้ง ถ้าจะหยุดจริง ต้องปล่อยให้ทำงานจนจบ", run.ExitLine)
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

// hintAtMissingCalls explains the mistakes that leave no row in a history.
func (r *Report) hintAtMissingCalls(run *world.Run, p *program.Program) {
	if line, method := p.UncalledMethod(); line > 0 {
		r.addDetail("Line {0} does nothing. To call .{1}, add () after it.",
			"บรรทัด {0} ไม่ได้ทำอะไร ถ้าจะเรียก .{1} ต้องเติม () ต่อท้าย", line, method)
	}
	if run.Calls == 0 && run.Ending == world.Finished {
		r.addDetail("The program has made none of the level's calls.",
			"โปรแกรมไม่ได้เรียกคำสั่งใดของด่านเลย")
	}
}

func (r *Report) nameFaults(phrases []string) {
	if len(phrases) == 0 {
		r.addDetail("This happens without any fault.", "เกิดขึ้นได้โดยไม่ต้องมี fault เลย")
		return
	}
	r.addDetail("It takes {0:fault}: {1}.", "พังเมื่อเกิด fault {0} ครั้ง: {1}",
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
			"No run that we tried loses work, so this design is valid in Kafka, where records may come "+
				"again. This level asks for more.",
			"ทุกแบบที่เราลองไม่มีงานหาย จึงถือว่าใช้กับ Kafka ได้ เพราะ Kafka ยอมให้ record มาซ้ำ แต่ด่านนี้ขอมากกว่านั้น")
	}
}
