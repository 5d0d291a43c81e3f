// Package resend loses requests and answers between a producer and a broker, lets the producer
// send again, and tells what each side has after every move.
//
// It runs on the same simulator as scenarios. What the producer knows is what it put on the wire
// and what came back, byte for byte; what is in the log is what the engine reads from it.
//
//	move          what happens
//	send          the next batch is sent, served and acknowledged
//	lose-request  the next batch is sent, and never reaches the broker
//	lose-ack      the next batch is sent and served, and the answer never reaches the producer
//	again:N       batch N of those sent so far is sent once more, the same bytes, and answered
//	restart       the broker closes its partition and opens it again
//
// Batches hold two records, one, two, one … With an id the producer counts on whatever happens:
// a batch that was lost has used its sequences.
package resend

import (
	"fmt"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/demo"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/option"
)

// MaxMoves is the most moves that a setup may have.
const MaxMoves = 64

// The producer's id, where it has one; its epoch is 0.
const ProducerID = sim.FirstProducerID

// Kind is what a move does.
type Kind uint8

// The kinds of moves, named as in the table above.
const (
	Send Kind = iota
	LoseRequest
	LoseAck
	Again
	Restart
)

var kinds = [...]string{"send", "lose-request", "lose-ack", "again", "restart"}

// String gives the kind's name.
func (k Kind) String() string { return kinds[k] }

// Setup is a story to be played.
type Setup struct {
	Idempotent   bool   // the producer has an id and numbers its records
	SegmentBytes int64  // 0 is Kafka's default
	Moves        string // with commas between them
}

// Traffic is what went one way.
type Traffic struct {
	Bytes int64  // in this move
	Sum   uint32 // CRC-32C of everything since the story began
}

// Step is a move that was made, and how things are after it. Sequences are -1 without a producer
// id and for a restart.
type Step struct {
	Kind              Kind
	Batch             int // from 1; 0 for a restart
	FirstSeq, LastSeq int32

	Sent, Heard Traffic // of the producer

	Served bool  // the request reached the broker, and these two are its answer, heard or not
	Code   int16 // Kafka's
	Base   int64 // base offset; -1 when nothing is written, or nothing was served

	Verdict       string // "" when nothing was judged
	Expected, Got int32
	Before        []string // what the broker's window held before the move, oldest first: "0..1"
	Window        []string // what it holds now; after a restart what was read back
	Evicted       string   // what fell out of it; "" for nothing

	LogEnd   int64 // log end offset
	Segments int
}

// Batch is a batch that was sent, whether it arrived or not.
type Batch struct {
	FirstSeq, LastSeq int32 // -1 without a producer id
	Records           int
	Bytes             int64
	Copies            int // in the log when the story ends
}

// Story is what came of a setup: a step for each of its moves.
type Story struct {
	Setup
	Steps   []Step
	Batches []Batch
}

const movesAllowed = "send, lose-request, lose-ack, restart, or again:N to resend batch N"

// refuse returns the error for invalid moves.
func refuse(found, allowed string) error {
	return &demo.FlagError{Field: "moves", JSON: "moves", Found: found, Allowed: allowed}
}

// steps gives the setup's moves as steps of which nothing else is known.
func (s *Setup) steps() (steps []Step, err error) {
	if option.Fold(s.Moves) == "" {
		return nil, nil
	}
	sent := int64(0)
	for word := range strings.SplitSeq(s.Moves, ",") {
		name, number, numbered := strings.Cut(word, ":")
		i, _, known := option.Choice(name, strings.Join(kinds[:], "|"))
		k := Kind(i)
		n, isNumber := option.Int(number)
		if k < Again {
			sent++
		}
		if !known || numbered != (k == Again) || numbered && (!isNumber || n < 1 || n > sent) {
			return nil, refuse(word, movesAllowed)
		}
		if len(steps) == MaxMoves {
			return nil, refuse(s.Moves, "at most 64 moves")
		}
		steps = append(steps, Step{Kind: k, Batch: int(n), FirstSeq: batch.NoSequence,
			LastSeq: batch.NoSequence, Base: -1})
	}
	return steps, nil
}

// Run plays a story.
//
// Errors: *demo.FlagError; what the engine says, and what it did not do as this package tells it.
func Run(s Setup) (*Story, error) {
	t, err := newPlayer(s)
	if err != nil {
		return nil, err
	}
	for i := range t.story.Steps {
		if err := t.move(&t.story.Steps[i]); err != nil {
			return nil, fmt.Errorf("move %d: %w", i+1, err)
		}
	}
	return t.story, t.node.Stop()
}
