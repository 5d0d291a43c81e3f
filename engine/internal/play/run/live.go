package run

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/view/story"
)

// The playground's Run changes the end of a Kafka-mode script without replaying it. The transcript
// and the story's tables stay those of a replay. The story's events are only ever added to.

// The limits of Run are far below a script's, since a link and Undo replay the result within the
// element's timeout. The last three end a large or busy cluster's run after about as much work as
// three brokers with three partitions have with those records.
const (
	maxRunMinutes    = 20
	maxRunRecords    = 7000
	maxRunEvents     = 260_000
	maxRunOperations = 18_000_000
	maxRunStoryBytes = 19 << 20
)

var (
	errRunTime = message{"The run has reached its limit of {0} minutes. Go back in time, or reset.",
		"รันครบขีดจำกัด {0} นาทีแล้ว ย้อนเวลากลับไป หรือกดล้างค่าเพื่อเริ่มใหม่"}
	errRunRecords = message{"The run has reached its limit of {0} records. Go back in time, or reset.",
		"รันถึงขีดจำกัด {0} record แล้ว ย้อนเวลากลับไป หรือกดล้างค่าเพื่อเริ่มใหม่"}

	// ErrRunBusy is the message for any other limit.
	ErrRunBusy = message{"The run has reached the limit of what a page can replay. " +
		"Go back in time, or reset.",
		"รันถึงขีดจำกัดที่หน้าเว็บจะเล่นซ้ำได้แล้ว ย้อนเวลากลับไป หรือกดล้างค่าเพื่อเริ่มใหม่"}
)

// RoomToRun returns how much of some time fits within the limits of Run, or else which of them the
// session has reached. The session must have started.
func (s *Session) RoomToRun(ms int64) (fitsMs int64, limit string) {
	ms = min(ms, sim.StartMs+maxRunMinutes*option.Minute-s.model.NowMs)
	for ; ms > 0 && int64(len(s.model.Records()))+s.loadIn(ms) > maxRunRecords; ms -= 1000 {
		if ms <= 1000 {
			return 0, s.say(errRunRecords, maxRunRecords)
		}
	}
	switch {
	case ms <= 0:
		return 0, s.say(errRunTime, maxRunMinutes)
	case s.isTooBusyToRun():
		return 0, s.say(ErrRunBusy)
	}
	return ms, ""
}

func (s *Session) isTooBusyToRun() bool {
	if s.cluster == nil {
		return false
	}
	isStoryFull := s.story != nil && (s.story.Size() > maxRunStoryBytes || !s.story.Complete())
	return isStoryFull || s.events > maxRunEvents || s.cluster.Operations() > maxRunOperations
}

// WithinRunLimit calls a function that runs commands, and reports whether Run could have done as
// much work. If not, the session ends early.
func (s *Session) WithinRunLimit(play func()) bool {
	s.hasRunLimit = true
	play()
	s.hasRunLimit = false
	return !s.isTooBusyToRun()
}

// Tick is Run for a wait that Amend may make longer, so the story does not tell of its end.
func (s *Session) Tick(wait *command) *Error {
	s.begin(wait)
	return s.finish(wait, story.Part{IsOpen: true})
}

// Amend puts a command in the place of the last one: a longer wait, or one that Supersedes it.
// rest is what still has to run for that.
func (s *Session) Amend(c, rest *command) *Error {
	last := &s.commands[len(s.commands)-1]
	c.Line, rest.Line = (*last).Line, (*last).Line
	*last = c
	s.out.Amend(c)
	return s.finish(rest, story.Part{Continues: true, IsOpen: c.Name() == "wait"})
}

// senders counts what a load command can start.
type senders struct{ producers, loads int }

func (s *Session) countSenders() senders {
	if s.cluster == nil {
		return senders{}
	}
	loads, _ := s.mode.loads()
	return senders{len(s.model.Producers), loads}
}

// Supersedes reports whether a command sets the same rate as the last one, and leaves no trace of
// that: running both is the same as running only the new one.
func (s *Session) Supersedes(c *command) bool {
	last, now := s.commands[len(s.commands)-1], s.countSenders()
	differs := func(name string) bool { return c.Get(name).Text != last.Get(name).Text }
	switch {
	case c.Name() != last.Name(), slices.ContainsFunc([]string{"NAME", "--from", "--topic"}, differs):
		return false
	case c.Name() != "load":
		return c.Name() == "rate"
	case c.Rate() == 0 || last.Rate() == 0: // which stops, and reports, whatever loads there are
		return s.beforeLast.loads == 1 && now.loads <= 1
	}
	return s.beforeLast.producers == now.producers
}

// StoryEvents returns the number of the story's events.
func (s *Session) StoryEvents() int { return s.story.Count() }

// StoryComplete reports whether the story is within its limit.
func (s *Session) StoryComplete() bool { return s.story.Complete() }

// LastStepJSON returns the last step, and the events that the last call has added to its story.
func (s *Session) LastStepJSON() (step jsonenc.Raw, events jsonenc.Array) {
	return s.out.LastStepJSON(), s.story.LastPart()
}
