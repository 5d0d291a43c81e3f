package judge

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
	"kaenlog/engine/tool/workshop/internal/world"
)

// explainFailure replays the history that the trial has chosen. It names what went wrong, and then
// the data and the faults.
func (r *Report) explainFailure(t *trial) error {
	run, err := t.shownIn.replay(t.shown.faults)
	if err != nil {
		return err
	}
	r.Verdict = Fails
	r.Faults = run.Faults
	r.IsOtherData = t.shownIn.Name == level.OtherData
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
		for _, headline := range problem.MoreDamage {
			r.addDetail("Also: {0}", "นอกจากนี้: {0}", headline)
		}
	}
	r.hintAtMissingCalls(run, t.program)
	r.hintAtExit(run)
	if r.IsOtherData {
		r.addDetail("This run has other data than the task. {0}",
			"การรันนี้ใช้ข้อมูลอีกชุด ไม่ใช่ชุดในโจทย์: {0}", run.Setup.DescribeData(r.Language))
	}
	if run.Setup.ReordersSets {
		r.addDetail(
			"In this run, sets give their items in another order, as they may in Python. If the order "+
				"matters, use min(), sorted() or a list.",
			"การรันนี้ให้ set คืนสมาชิกในลำดับอื่น ซึ่งเกิดขึ้นได้ใน Python ถ้าลำดับมีผล ให้ใช้ min(), sorted() หรือ list")
	}
	r.nameFaults(run.FaultPhrases())
	if t.shown.severity <= level.Strict && len(run.Faults) > 0 {
		r.explainStrictness(t)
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
	case run.Setup.Orders != nil && run.HasUsedAllCalls():
		r.addDetail(
			"The goal is met, but a run ends only once the program asks for orders three times in a "+
				"row, gets none, and changes nothing outside itself.",
			"ได้ตามเป้าหมายแล้ว แต่การรันจะจบก็ต่อเมื่อโปรแกรมขอ order แล้วไม่ได้อะไรสามครั้งติดกัน "+
				"โดยไม่เปลี่ยนข้อมูลภายนอกเลย")
	}
	switch {
	case run.ExitLine > 0:
		r.addDetail(
			"It keeps repeating exit() on line {0}, which starts it again. "+
				"To stop for good, a program must reach its end.",
			"โปรแกรมวนเรียก exit() ที่บรรทัด {0} ซึ่งทำให้เริ่มใหม่ทุกครั้ง ถ้าจะหยุดจริง ต้องปล่อยให้ทำงานจนจบ", run.ExitLine)
	case run.HasUsedAllCalls():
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

// hintAtExit is for a program that gives up for good during an outage.
func (r *Report) hintAtExit(run *world.Run) {
	hasGivenUp := run.Ending == world.Finished || (run.Ending == world.Failed && run.Stop.IsFail)
	if hasGivenUp && run.IsInOutage() {
		r.addDetail(
			"Nothing starts it again after the outage. To give up only for now, call exit(), which "+
				"restarts the program.",
			"พอระบบกลับมาก็ไม่มีใครเริ่มโปรแกรมให้ ถ้าจะเลิกแค่ชั่วคราวให้เรียก exit() ซึ่งจะเริ่มโปรแกรมใหม่")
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

// explainStrictness is for a failure that loses no work. It calls a design valid only if whole
// searches have found nothing worse.
func (r *Report) explainStrictness(t *trial) {
	switch {
	case t.worst > level.Strict:
		r.addDetail("It also fails in another way, which we will show once this is fixed.",
			"โปรแกรมยังพังแบบอื่นได้อีก ซึ่งจะแสดงให้ดูเมื่อแก้ข้อนี้แล้ว")
	case t.isCutShort():
	case t.redoesWork:
		r.addDetail("No run that we tried loses work, but finished work can be done again.",
			"ทุกแบบที่เราลองไม่มีงานหาย แต่งานที่เสร็จแล้วอาจโดนทำซ้ำ")
	default:
		r.addDetail(
			"No run that we tried loses work, so this design is valid in Kafka, where records may come "+
				"again. This level asks for more.",
			"ทุกแบบที่เราลองไม่มีงานหาย จึงถือว่าใช้กับ Kafka ได้ เพราะ Kafka ยอมให้ record มาซ้ำ แต่ด่านนี้ขอมากกว่านั้น")
	}
}
