// Package power is frozen: it keeps working, but new code should not use it.
// Write a new experiment as a script for package scenario.
//
// Package power lets the power fail while a produce request is under way, and counts what is
// found afterwards: of every state that the crash can leave on the disk, what recovery makes of
// it, beside what the producer has heard by then.
//
// It runs on the same simulator as scenarios. The states are those of package crashfs, each of
// them once. They are counted, not weighted: a rare state counts as much as a common one.
//
//	station     the power fails right after
//	receive     the whole frame was read
//	assign      offsets were handed out
//	page-cache  the batch was written, to the page cache
//	sync        the sync came back
//	publish     the batch became visible to readers
//	answer      the producer had the response frame, where acks asks for one
//
// A broker that does not sync before it answers is this same engine on a file system that says
// of itself that it is not durable: there the engine has nothing to sync, and passes the station.
package power

import (
	"fmt"
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/trace"
)

// Station is a place on a request's way through the broker.
type Station string

// The stations, in the order in which a request passes them.
const (
	Receive   Station = "receive"
	Assign    Station = "assign"
	PageCache Station = "page-cache"
	Sync      Station = "sync"
	Publish   Station = "publish"
	Answer    Station = "answer"
)

// Stations gives all stations in their order.
func Stations() []Station { return []Station{Receive, Assign, PageCache, Sync, Publish, Answer} }

// Acks gives the values of acks that a broker takes.
func Acks() []int16 { return []int16{0, 1, -1} }

// Belief is what the producer knows of its batch when the power is gone.
type Belief string

// What a producer may believe.
const (
	Written       Belief = "written"        // the answer said so
	NotReplicated Belief = "not-replicated" // the answer said: appended, but not replicated
	Unanswered    Belief = "unanswered"     // it waits for an answer that never comes
	Unasked       Belief = "unasked"        // acks 0: it asked for no answer
)

// Beliefs gives all beliefs.
func Beliefs() []Belief { return []Belief{Written, NotReplicated, Unanswered, Unasked} }

// Setup is one way to pull the plug.
type Setup struct {
	Acks      int16
	SyncFirst bool // the broker syncs before it answers
	Cut       Station
}

// Setups gives every setup that there is.
func Setups() []Setup {
	var all []Setup
	for _, syncFirst := range []bool{true, false} {
		for _, acks := range Acks() {
			for _, cut := range Stations() {
				all = append(all, Setup{Acks: acks, SyncFirst: syncFirst, Cut: cut})
			}
		}
	}
	return all
}

// Outcome is what became of the batch. States is the sum of Whole, Gone and Torn.
type Outcome struct {
	Setup
	Belief Belief
	States int // that the crash can leave on the disk

	Whole int // recovery finds the batch in the log, every byte of it
	Gone  int // nothing of it is there
	Torn  int // a part of it is there, and recovery cuts it off

	// Earlier counts the states in which the batch that was acknowledged before, by a broker
	// that syncs, is there as it was.
	Earlier int

	BatchBytes int64
	Events     []trace.Entry // of the broker, from the request up to the power's failure
}

// Lost counts the states in which the batch is not in the log after recovery.
func (o *Outcome) Lost() int { return o.Gone + o.Torn }

// Broken tells whether the producer was told that its batch is written, and a crash can leave
// the disk without it.
func (o *Outcome) Broken() bool { return o.Belief == Written && o.Lost() > 0 }

// SetupError says what of a setup there is not, and what there is.
type SetupError struct{ Field, Found, Allowed string }

// Error implements error.
func (e *SetupError) Error() string { return option.Invalid(e.Field, e.Found, e.Allowed) }

// check validates the setup, and returns the stage after which the power fails.
func (s Setup) check() (event.Stage, error) {
	if !slices.Contains(Acks(), s.Acks) {
		return 0, &SetupError{"acks", strconv.Itoa(int(s.Acks)), "0, 1 or all"}
	}
	i := slices.Index(Stations(), s.Cut)
	if i < 0 {
		return 0, &SetupError{"cut", string(s.Cut), option.Or(event.StageNames, "or")}
	}
	return event.Receive + event.Stage(i), nil
}

// Run has a broker take one batch and acknowledge it, sends it another one, lets the power fail
// where the setup says, and has the engine open and recover each state that is left.
//
// Errors: *SetupError; what the engine says, and what it did not do as this package tells it.
func Run(s Setup) (*Outcome, error) {
	stage, err := s.check()
	if err != nil {
		return nil, err
	}
	disk, earlier, err := prepare()
	if err != nil {
		return nil, fmt.Errorf("writing the first batch: %w", err)
	}
	w, err := fail(disk, s, stage)
	if err != nil {
		return nil, fmt.Errorf("acks %d, power cut at %s: %w", s.Acks, s.Cut, err)
	}
	o := &Outcome{Setup: s, BatchBytes: int64(len(w.stored)), Events: w.events}
	if o.Belief, err = beliefAfter(w.request); err != nil {
		return nil, err
	}
	full := slices.Concat(earlier, w.stored)
	for _, left := range w.left {
		if err := o.count(left, earlier, full); err != nil {
			return nil, fmt.Errorf("%w; %s", err, left.Origin())
		}
	}
	return o, nil
}
