package run

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/scripts/check/testtier"
)

var errAcknowledgedLost = errors.New("an acknowledged record is lost")

// trial is one run of a faultHistory.
type trial struct {
	probe
	script []string
}

// property plays a history, and returns what is wrong with it.
type property func(*trial, faultHistory) error

func (p property) try(h faultHistory) (script string, err error) {
	s := &trial{Session: New(Options{Unwatched: true})}
	defer func() {
		if why := recover(); why != nil {
			err = fmt.Errorf("panic: %v\n%s", why, debug.Stack())
		}
		script = strings.Join(s.script, "\n")
	}()
	return "", p(s, h)
}

// check tries a number of seeds from 0 on. HISTORIES and FIRST_HISTORY in the environment replace
// the two. It prints a failing history as a short script.
func (p property) check(t *testing.T, count int, write func(*faultWriter) faultHistory) {
	count, errCount := strconv.Atoi(cmp.Or(os.Getenv("HISTORIES"), strconv.Itoa(count)))
	first, err := strconv.Atoi(cmp.Or(os.Getenv("FIRST_HISTORY"), "0"))
	if err := errors.Join(errCount, err); err != nil {
		t.Fatal(err)
	}
	var failures atomic.Int32
	workers := runtime.GOMAXPROCS(0)
	for worker := range workers {
		t.Run(fmt.Sprint(worker), func(t *testing.T) {
			t.Parallel()
			for seed := first + worker; seed < first+count && failures.Load() < 3; seed += workers {
				if h := write(newFaultWriter(seed)); p.fails(h) {
					failures.Add(1)
					start := time.Now() // a history that spins until a limit takes seconds each time
					script, err := p.try(h.shrink(
						func(less faultHistory) bool { return time.Since(start) < 20*time.Second && p.fails(less) }))
					t.Errorf("history %d: %v\n%s", seed, err, script)
				}
			}
		})
	}
}

func (p property) fails(h faultHistory) bool {
	_, err := p.try(h)
	return err != nil
}

func (s *trial) run(line string) error {
	s.script = append(s.script, line)
	if _, err := s.RunLine(line); err != nil {
		return errors.New(err.Message)
	} else if s.Errors != nil {
		return errors.New(errorsOf(s.Session))
	}
	return nil
}

func (s *trial) play(h faultHistory) error {
	for line := range h.lines(s.Session) {
		if err := s.run(line); err != nil {
			return err
		}
	}
	return nil
}

// storedValues reads a partition's files on every broker, which must be the same.
func (s *trial) storedValues(p *model.Partition) (values []string, _ error) {
	var agreed []batch.Batch
	for _, l := range p.Replicas {
		batches, err := s.replica(l).Batches()
		same := func(a, b batch.Batch) bool { return bytes.Equal(a, b) }
		if err != nil || l.ID > 0 && !slices.EqualFunc(batches, agreed, same) {
			return nil, cmp.Or(err, fmt.Errorf("%s differs on A and %s", p.Name, l.Name))
		}
		agreed = batches
	}
	for r := range recordsFrom(agreed, 0) {
		values = append(values, string(r.Value))
	}
	return values, nil
}

// losesNothing judges by the files and the callbacks, and has expect confirm each finding.
func losesNothing(s *trial, h faultHistory) error {
	if err := s.play(h); err != nil {
		return err
	} else if err := s.compareModel(); err != nil {
		return err
	}
	logs, copies := map[*model.Partition][]string{}, map[string]int{}
	for _, p := range s.model.Partitions {
		values, err := s.storedValues(p)
		if logs[p] = values; err != nil {
			return err
		}
		for _, value := range values {
			copies[value]++
		}
	}
	var lost, duplicated, misplaced []string
	for _, r := range s.model.Records() {
		value, log, offset := string(r.Value), logs[r.Partition], int(r.CallbackOffset())
		switch {
		case r.Callback == nil:
			return fmt.Errorf("%s has had no callback", value)
		case r.Failed():
		case copies[value] == 0:
			lost = append(lost, value)
		case offset >= len(log) || log[offset] != value:
			misplaced = append(misplaced, value)
		}
		duplicated = append(duplicated, slices.Repeat([]string{value}, max(copies[value]-1, 0))...)
	}
	switch err := s.run("expect acknowledged-lost=" + strings.Join(lost, ",") +
		" duplicated=" + strings.Join(duplicated, ",")); {
	case err != nil:
		return err
	case lost != nil:
		return errAcknowledgedLost
	case misplaced != nil:
		return fmt.Errorf("%v are not at the offsets that their callbacks got", misplaced)
	case !isSettled(s.model):
		return errors.New("the cluster does not settle")
	case s.model.Consumers != nil:
		return s.run(fmt.Sprint("expect skipped= repeated=0 processed-count=",
			len(copies)+len(duplicated)))
	}
	return nil
}

func TestKafkaModeLosesNothingAcknowledged(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(losesNothing).check(t, 300,
		func(w *faultWriter) faultHistory { return w.survivable("", "") })
}

// A partition takes any sequence from a producer that it does not know, hence the first batch.
func TestKafkaModeKeepsOrderWithoutDuplicatesAfterTheFirstBatch(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(func(s *trial, h faultHistory) error {
		return cmp.Or(s.play(h), s.run("expect duplicated= reordered="))
	}).check(t, 100, func(w *faultWriter) faultHistory {
		h := w.survivable(" partitions=1", "")
		h.setup = append(h.setup, "send first", "wait 1s")
		return h
	})
}

func TestKafkaModeLosesRecordsWithWeakerSettings(t *testing.T) {
	for _, weaker := range [][2]string{{"", " acks=1"}, {" eligible.leader.replicas.version=0", ""}} {
		for seed := 0; ; seed++ {
			script, err := property(losesNothing).try(newFaultWriter(seed).survivable(weaker[0], weaker[1]))
			if err == errAcknowledgedLost {
				t.Logf("history %d:\n%s", seed, script)
				break
			} else if seed == 500 {
				t.Fatalf("no history loses a record with %q", weaker)
			}
		}
	}
}

func TestKafkaModesModelMatchesTheDisksAfterEachLine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(modelMatchesAfterEachLine).check(t, 40, (*faultWriter).reckless)
}

func modelMatchesAfterEachLine(s *trial, h faultHistory) (err error) {
	for line := range h.lines(s.Session) {
		if err = s.run(line); err == nil && s.cluster != nil {
			s.cluster.Unmetered(func() { err = s.compareModel() })
		}
		if err != nil {
			return err
		}
	}
	sends := s.model.Sends
	return s.run(fmt.Sprint("expect acknowledged-count=", sends.Sent-sends.Failed,
		" failed-count=", sends.Sent-sends.Acknowledged))
}

// eventsOf collects a session's events, without what only brings its views up to date.
func eventsOf(s *Session) *[]event.Event {
	var all []event.Event
	s.AddObserver(func(e event.Event) {
		if _, isPause := e.What.(event.Paused); !isPause {
			e.Logs = nil
			all = append(all, e)
		}
	})
	return &all
}

func TestKafkaModeIsTheSameWhenWatchedWithItsWaitsSplit(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(isTheSameWhenWatched).check(t, 20, (*faultWriter).reckless)
}

func isTheSameWhenWatched(s *trial, h faultHistory) error {
	watched := &trial{Session: New(Options{Story: true, JSON: true})}
	want, got := eventsOf(s.Session), eventsOf(watched.Session)
	if err := s.play(h); err != nil {
		return err
	}
	for i, line := range s.script {
		if d, err := time.ParseDuration(strings.TrimPrefix(line, "wait ")); err == nil {
			first := d.Milliseconds() >> (i % 8)
			line = fmt.Sprintf("wait %dms;wait %dms", first, d.Milliseconds()-first)
		}
		for part := range strings.SplitSeq(line, ";") {
			if err := watched.run(part); err != nil {
				return err
			}
		}
	}
	a, b := append(*got, event.Event{}), append(*want, event.Event{})
	for i := range min(len(a), len(b)) {
		if !reflect.DeepEqual(a[i], b[i]) {
			return fmt.Errorf("event %d is\n%T %+v, want\n%T %+v", i, a[i].What, a[i], b[i].What, b[i])
		}
	}
	return watched.compareModel()
}
