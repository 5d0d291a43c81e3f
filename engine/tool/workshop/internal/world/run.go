// Package world plays one history: a program, the services that it calls, and some faults.
//
// The log and the file are real segments on crashfs. The topics and the group are on a real broker
// and coordinator, through step mode's clients. The other services are small models. calls.go lists
// what a program can call, and each service has a file.
package world

import (
	"fmt"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/program"
)

// Setup is what a level gives a program.
type Setup struct {
	Uses   []string // whole objects such as "db", or single calls such as "consumer.poll"
	Faults []FaultKind
	Data

	// IsGoalMet is asked when a program has run out of input, to decide whether to wait for it.
	IsGoalMet func(*Run) bool

	// ReordersSets gives the program's sets another order than that of their items' arrival.
	ReordersSets bool

	// ListsEveryCrash adds the crashes and power cuts to Run.Next that would repeat another history.
	ListsEveryCrash bool
}

// Ending says why a process has stopped.
type Ending int

// A whole run ends with one of the exported values.
const (
	running Ending = iota
	restarting
	Finished // after the program's last line
	Waiting  // for input that will not come
	Failed   // at a run-time error
	Stuck    // at MaxCalls or MaxSteps
)

// Run is one history. A service that the level does not use stays empty.
type Run struct {
	narration.Language

	Setup  *Setup
	Faults []Fault // that have struck
	Next   []Fault // each fault that could have struck after the last of Faults

	// NextCalls names the call at which each of Next would strike. It is set only by Replay.
	NextCalls []string

	Ending Ending
	Stop   *program.Error // where a Failed or Stuck program has stopped
	Calls  int
	Events []Event // only after Replay

	HasRestarted bool // after a crash, a power cut or exit()

	// ExitLine is the line of the last exit(). In a Stuck run, it is 0 unless restarts are the cause.
	ExitLine int

	Network Network
	Log     Log
	File    File
	Kafka   Kafka
	Kitchen Kitchen
	DB      Database
	Bank    Bank
	Shop    Shop

	program *program.Program
	planned []Fault // Faults, and those that are still to strike
	objects starlark.StringDict

	process    *process // that is running now
	spent      budget
	emptyPolls int
	resets     int // of emptyPolls
	outage     outage

	// isCrashNew says that a crash before the next call would leave another state behind than a crash
	// before the last one.
	isCrashNew bool

	isNarrated bool
	remarks    int
	snapshots  map[int]*Snapshot // has a key for each event that is to get one
	frozen     Copy              // the first copy, while a second one runs
}

// process is the program from one start until it stops.
type process struct {
	isSecondCopy bool
	thread       *starlark.Thread
	spentBefore  budget // by the run, when the process started
	ending       Ending
	haltedBy     FaultKind // that has killed or frozen it, or ""

	// The call that it is making.
	call    string
	line    int
	readPos int // one more than the position in the file at which that call has read a number
}

// begin notes the call that the process makes next.
func (p *process) begin(call string, line int) { p.call, p.line, p.readPos = call, line, 0 }

// errStopped unwinds a process whose ending has been set.
var errStopped = &program.Error{}

// Play plays a history. Each of its faults must be in the Next of the history without it.
//
// Errors: only failures of the simulation or of the interpreter.
func Play(setup *Setup, p *program.Program, faults []Fault) (*Run, error) {
	r := &Run{Language: p.Language, Setup: setup, program: p, planned: faults}
	return r, r.play()
}

// Replay is Play with Events.
func Replay(setup *Setup, p *program.Program, faults []Fault) (*Run, error) {
	r := &Run{Language: p.Language, Setup: setup, program: p, planned: faults, isNarrated: true}
	return r, r.play()
}

func (r *Run) play() (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%v", cause)
		}
	}()
	r.process = &process{}
	r.objects = r.newObjects()
	r.startServices()
	r.takeSnapshot()
	r.Ending = r.runUntilEnd(false)
	if r.HasEndedNormally() {
		r.offerLastPowerCut()
	}
	r.Log.readBack()
	r.File.readBack()
	r.Kafka.readBack()
	if len(r.Faults) < len(r.planned) {
		return fmt.Errorf("the fault %v does not fit this history", r.planned[len(r.Faults)])
	}
	return nil
}

// must ends the history at a failure of the simulation, which Play then returns. The disks are in
// memory and arguments are checked, so no program should cause one.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (r *Run) startServices() {
	switch {
	case r.Setup.Has("log"):
		r.Log.create()
	case r.Setup.Has("file"):
		r.createFile()
	case r.Setup.Has("shop"):
		r.Kafka.start(&r.Setup.Data)
	default:
		r.Kafka.start(&r.Setup.Data)
		r.Kafka.fill()
	}
}

// runUntilEnd runs one copy of the program, and starts it again after each crash or exit().
func (r *Run) runUntilEnd(isSecondCopy bool) Ending {
	for {
		p := &process{isSecondCopy: isSecondCopy}
		r.process = p
		r.runProcess(p)
		r.abandonTransaction()
		if p.ending != restarting {
			return p.ending
		}
		r.HasRestarted = true
		r.dropUnfinishedWork()
		r.Network.round = nil
		r.Kafka.loseConsumer()
	}
}

func (r *Run) runProcess(p *process) {
	p.thread = r.newThread(p)
	p.spentBefore = r.spent
	r.isCrashNew = true
	stop := r.program.Run(p.thread, r.objects)
	r.spent.steps += p.thread.Steps - p.spentBefore.steps

	p.begin("", 0)
	switch {
	case stop == nil:
		p.ending = Finished
		r.note("The program reaches its end.", "โปรแกรมทำงานจนจบ")
	case p.ending == running:
		p.ending = Failed
		p.line = stop.Line
		r.Stop = stop
		r.tellAs(ErrorEvent, "The program stops with an error.", "โปรแกรมหยุดเพราะเกิด error")
	case p.ending == Stuck && r.Stop == nil: // or else the second copy is the one that is stuck
		r.Stop = stop
		isStuckWithoutRestarts := p.spentBefore.steps < MaxSteps/2 && p.spentBefore.calls < MaxCalls/2
		if isStuckWithoutRestarts {
			r.ExitLine = 0
		}
	}
}

// stop ends the running process. The call must return its error.
func (r *Run) stop(ending Ending) error {
	r.process.ending = ending
	return errStopped
}

// mistake returns a run-time error. It takes the arguments that tell does.
func (r *Run) mistake(en, th string, args ...any) error {
	return &program.Error{Message: r.Describe(en, th, args...)}
}

func (r *Run) exit(arguments) (starlark.Value, error) {
	r.tell("The program exits, and starts again with no variables.",
		"โปรแกรม exit แล้วเริ่มใหม่โดยไม่เหลือตัวแปรเดิม")
	r.ExitLine = r.process.line
	return nil, r.stop(restarting)
}
