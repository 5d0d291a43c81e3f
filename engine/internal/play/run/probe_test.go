package run

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
)

// probe is a session under test. After each line, it compares the model with the cluster
// (truth_test.go), and the errors with those of a session that nobody watches.
type probe struct {
	*Session
	unwatched *Session
	onEvent   func(event.Event) // may be nil

	// What the clients and the coordinator do not keep.
	groups map[event.Consumer]string // of each member
	read   map[event.Consumer][]readRecord
	topics map[string][]string // by group: those that its members have read
}

// readRecord is a record that a consumer has taken from a response.
type readRecord struct {
	partition string
	event.FetchedRecord
}

func newProbe(o Options) *probe {
	s := &probe{Session: New(o), unwatched: New(Options{Thai: o.Thai, Unwatched: true}),
		groups: map[event.Consumer]string{}, read: map[event.Consumer][]readRecord{},
		topics: map[string][]string{}}
	s.AddObserver(func(e event.Event) {
		s.note(e)
		if s.onEvent != nil {
			s.onEvent(e)
		}
	})
	return s
}

func (s *probe) note(e event.Event) {
	switch what := e.What.(type) {
	case event.ConsumerStarted:
		if what.IsMember {
			s.groups[what.Consumer] = what.Group
		}
	case event.Subscribed:
		if group, ok := s.groups[what.Consumer]; ok {
			s.topics[group] = append(s.topics[group], what.Topic)
		}
	case event.Polled:
		for r := range what.Fetch.Records(what.Position) {
			if !r.IsMarker && !r.IsDropped {
				s.read[what.Consumer] = append(s.read[what.Consumer], readRecord{e.Partition, r})
			}
		}
	}
}

// runLine returns the line's own error, and what check finds after it.
func (s *probe) runLine(line string) (refusal *Error, difference error) {
	_, refusal = s.RunLine(line)
	_, _ = s.unwatched.RunLine(line) // check compares the errors
	return refusal, s.check()
}

func (s *probe) check() (err error) {
	same := func(a, b *Error) bool { return *a == *b }
	if !slices.EqualFunc(s.unwatched.Errors, s.Errors, same) {
		return fmt.Errorf("the errors are\n%sbut unwatched\n%s", errorsOf(s.Session),
			errorsOf(s.unwatched))
	}
	if s.cluster != nil {
		s.cluster.Unmetered(func() { err = s.compareModel() })
	}
	return err
}

// checkExpectations ends a script with every expectation. Nearly all fail, so the errors have the
// answers of both sessions.
func (s *probe) checkExpectations() error {
	for _, name := range syntax.ExpectationNames() {
		var c *command
		var err *syntax.Error
		for _, value := range []string{"9", "B", "NONE", "Empty", "abort", "9s"} {
			if c, err = s.Parser.Line("expect " + name + "=" + value); err == nil || err.OtherMode {
				break
			}
		}
		if c == nil && err.OtherMode {
			continue
		} else if c == nil {
			return fmt.Errorf("checkExpectations has no value for %s", name)
		}
		_, _ = s.Run(c), s.unwatched.Run(c)
	}
	return s.check()
}

// CheckModelOf plays a script with a probe, and returns the first difference.
func CheckModelOf(script string) error {
	s := newProbe(Options{})
	for line := range strings.SplitSeq(script, "\n") {
		if _, err := s.runLine(line); err != nil {
			return fmt.Errorf("after %s: %w", line, err)
		}
	}
	return s.checkExpectations()
}

func (s *Session) inStepMode() *stepMode { return s.mode.(*stepMode) }

func errorsOf(s *Session) (text string) {
	for _, e := range s.Errors {
		text += fmt.Sprintln(*e)
	}
	return text
}

// private reads an unexported field of another package, which then needs no accessor for tests.
func private[T any](pointer any, path ...string) T {
	v := reflect.ValueOf(pointer).Elem()
	for _, name := range path {
		v = v.FieldByName(name)
	}
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem().Interface().(T)
}
