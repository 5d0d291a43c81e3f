package incident

import (
	"slices"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// sampleMs is how often a replay samples the picture and the goals.
const sampleMs = 1000

// Replay plays an incident with the reader's changes, a piece at a time.
type Replay struct {
	Session *run.Session
	Script  string // with the changes

	words    narration.Language
	goals    []*goal
	alertMs  int64
	lengthMs int64
	commands []*syntax.Command // those that have not ended
	waitedMs int64             // of the first of them

	samplesGoals bool // each goal keeps its points
}

// NewReplay returns a replay that has not begun. It builds the operator's story.
func (in Incident) NewReplay(choice Choice, words narration.Language) (*Replay, *Problem) {
	return in.prepare(choice, run.Options{
		Thai:        words.Thai,
		JSON:        true,
		Story:       true,
		Playground:  true,
		ForOperator: true,
	})
}

// NewUnwatchedReplay returns a replay without a story, which is faster and only tells IsSolved.
func (in Incident) NewUnwatchedReplay(choice Choice) (*Replay, *Problem) {
	return in.prepare(choice, run.Options{Unwatched: true})
}

func (in Incident) prepare(choice Choice, options run.Options) (*Replay, *Problem) {
	script, err := choice.Apply(in.Script)
	if err != nil {
		return nil, problemAt("change", 1, "%v", err)
	}
	s := run.New(options)
	commands, errs := s.Parser.Script([]byte(script))
	if len(errs) > 0 {
		return nil, problemAt("script", errs[0].Line, "%s", errs[0].Message)
	}
	lines := syntax.Lines(script)
	if !control.Settings(lines).KafkaMode || lengthMs(lines) == 0 {
		return nil, problemAt("script", 1, "an incident's script needs config mode=kafka, and a wait")
	}
	goals, problem := parseGoals(s.Parser, in.Goal)
	if problem != nil {
		return nil, problem
	}
	alertMs, problem := in.alertMs()
	if problem != nil {
		return nil, problem
	}
	// The script's own expectations describe the symptom, which a change is meant to remove.
	if !choice.isEmpty() {
		commands = slices.DeleteFunc(commands,
			func(c *syntax.Command) bool { return c.Name() == "expect" })
	}
	return &Replay{
		Session:  s,
		Script:   script,
		words:    narration.Language{Thai: options.Thai},
		goals:    goals,
		alertMs:  alertMs,
		lengthMs: lengthMs(lines),
		commands: commands,

		samplesGoals: options.Story,
	}, nil
}

// IsDone reports whether the script has run to its end.
func (r *Replay) IsDone() bool { return len(r.commands) == 0 }

// Percent returns how much of the script's time has passed.
func (r *Replay) Percent() int64 { return 100 * r.elapsedMs() / r.lengthMs }

func (r *Replay) elapsedMs() int64 { return r.Session.Model().NowMs - sim.StartMs }

// Advance plays about ms more of the script. After a problem, the replay cannot continue.
func (r *Replay) Advance(ms int64) *Problem {
	untilMs := r.elapsedMs() + ms
	for !r.IsDone() && (r.elapsedMs() < untilMs || r.elapsedMs() >= r.lengthMs) {
		c := r.commands[0]
		if c.Name() != "wait" || c.Get("DURATION").N == 0 {
			r.Session.Run(c)
			r.commands = r.commands[1:]
		} else if problem := r.tick(c); problem != nil {
			return problem
		}
		if errs := r.Session.Errors; len(errs) > 0 {
			return problemAt("script", c.Line, "%s", errs[0].Message)
		}
		if c.Name() != "config" && r.samplesGoals {
			for _, g := range r.goals {
				g.sample(r.Session, r.words, r.IsDone())
			}
		}
	}
	return nil
}

// tick plays a wait up to the next sample, or to its end.
func (r *Replay) tick(wait *syntax.Command) *Problem {
	s := r.Session
	leftMs := wait.Get("DURATION").N - r.waitedMs
	ms := min(leftMs, sampleMs-r.elapsedMs()%sampleMs)
	part := syntax.Lines(control.Wait(ms))[0].Command
	part.Line = wait.Line
	switch {
	case r.waitedMs == 0 && ms == leftMs:
		s.Tick(wait)
	case r.waitedMs == 0 || s.Options().Unwatched: // which has no step to amend
		s.Tick(part)
	default:
		s.Amend(wait, part)
	}
	if _, limit := s.RoomToRun(1); limit != "" {
		return problemAt("script", wait.Line, "the run is too long or too busy for a page to replay: "+
			"use shorter waits, or fewer records")
	}
	r.waitedMs += ms
	if ms == leftMs {
		r.commands = r.commands[1:]
		r.waitedMs = 0
	}
	return nil
}

// IsSolved reports whether a replay that is done has met the goal.
func (r *Replay) IsSolved() bool { return len(r.missed()) == 0 }

// missed returns the goals that do not hold now.
func (r *Replay) missed() []*goal {
	return slices.DeleteFunc(slices.Clone(r.goals), func(g *goal) bool { return g.isMet(r.Session) })
}

// JSON returns the fields goal and incident of a replay that is done.
func (r *Replay) JSON() jsonenc.Object {
	var unmet any
	if missed := r.missed(); len(missed) > 0 {
		g := missed[0]
		unmet = jsonenc.Object{"code", run.CodeExpect, "text", g.label, "feedback", g.label}
	}
	var goals jsonenc.Array
	for _, g := range r.goals {
		goals.Add(g.json())
	}
	return jsonenc.Object{
		"goal", jsonenc.Object{"holds", unmet == nil, "unmet", unmet, "check", nil},
		"incident", jsonenc.Object{"alertMs", sim.StartMs + r.alertMs, "goals", goals},
	}
}
